package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeClock;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.SyncDelay;
import dev.heddle.harness.world.load.LoadShape;
import java.util.Objects;
import java.util.function.Consumer;

/** The changes that come from outside the system under test: starts, crashes, commands, faults and phases. */
public final class Operator {
    /** The messages, timers and tasks that an execution under load keeps. It may have millions. */
    private static final int RECORDED_UNDER_LOAD = 50_000;

    /** The number of nodes that were started before any client sent a command, or were added by a scale-out. */
    int startedFirst;

    private final World world;
    private final CommandSecrets secrets = new CommandSecrets();

    Operator(World world) {
        this.world = world;
    }

    /** Boots or recovers a node. */
    public void start(Node node) {
        if (node.incarnation() == 0) {
            world.context.countDelivery(false);
            if (world.clients.events().isEmpty() || node.reserved()) {
                startedFirst++;
            }
        }
        world.nodes.up(node, world.seed());
        node.host().started(world.nowNanos());
        world.network().refresh();
        world.context.begin(Objects.requireNonNull(node.endpoint()), null);
        world.system.start(node);
        world.context.end();
    }

    public void crash(Node node) {
        world.nodes.down(node);
        stopCrashed(node);
    }

    /**
     * Crashes the receiver of {@code next} if its handler reaches the crash point in the current step.
     *
     * @param happened called at the end of the step, with true if the node crashed
     */
    public void crashAt(DiskPoint point, Pending next, Consumer<Boolean> happened) {
        Node node = next.receiver().requireNode();
        node.disk().crashAt(point, () -> {
            world.failures.faultInHandler(node, Harm.ERROR);
            world.nodes.down(node);
        });
        world.threads().atEndOfStep(() -> {
            node.disk().cancelCrash();
            happened.accept(!node.up());
            if (!node.up()) {
                stopCrashed(node);
            }
        });
    }

    /**
     * Throws an exception instead of running the next handler within the current step.
     *
     * @param happened called at the end of the step, with true if the exception was thrown
     */
    public void throwInHandler(Consumer<Boolean> happened) {
        world.failures.inject();
        world.threads().atEndOfStep(() -> happened.accept(!world.failures.withdraw()));
    }

    /** Replaces a pending message with another. */
    public void corrupt(Message message, Message other) {
        world.marks.lose(message);
        world.pendingEvents.replace(message, other);
    }

    /** Delays the next message from one node to another. */
    public void delay(Node from, Node to, long nanos) {
        world.marks.disruptLink(from, to);
        world.failures.faultLastsUntil(world.nowNanos() + nanos);
        world.time().delayNext(from, to, nanos);
    }

    /** Makes each call to a service take longer for some time. */
    public void slowDown(String peer, long delayNanos, long lengthNanos) {
        long endNanos = world.nowNanos() + lengthNanos;
        world.failures.faultLastsUntil(endNanos);
        world.network().slowPeers().slowDown(peer, delayNanos, endNanos);
    }

    /** Keeps the syncs of a node's files from completing for some time. */
    public void slowDownDisk(Node node, long lengthNanos) {
        long endNanos = world.nowNanos() + lengthNanos;
        SyncDelay delay = node.disk().syncDelay();
        delay.extendTo(endNanos);
        world.failures.faultLastsUntil(endNanos);
        // The thread that syncs may also be the one that sends heartbeats.
        world.marks.addWhile(node, Harm.DISRUPTION, () -> delay.isActive(world.nowNanos()));
        node.hitUntil(endNanos);
    }

    /** Begins to send requests at a fixed rate. */
    public void beginLoad(LoadShape shape) {
        world.history().forgetAfter(RECORDED_UNDER_LOAD);
        // The limits of the leak check are meant for a few commands.
        world.census().probesBegin();
        world.load().begin(shape);
    }

    private void markCrash(Node node) {
        if (!world.excuses.isAffected(node)) {
            // The process has exited of its own accord.
            return;
        }
        // A service holds no work but the calls of its clients, which see their connections fail.
        world.marks.add(node, node.isService() ? Harm.ERROR : Harm.LOSS);
        // A process that exits is restarted in the same step, so a crash loop does not renew its own excuse.
        world.marks.renewWhile(node, Harm.DISRUPTION, () -> !node.up());
    }

    private void stopCrashed(Node node) {
        markCrash(node);
        world.system.abandon(node);
        world.context.acted(node);
        world.pendingEvents.crashed(node);
        world.system.stop(node);
        node.handle(null);
    }

    /** Changes a node's clocks. Its armed timers follow them. */
    public void setClock(Node node, NodeClock clock) {
        world.pendingEvents.setClock(node, clock);
    }

    /** Ends the startup. */
    public void becomeReady() {
        world.phases.becomeReady();
    }

    /** Begins the recovery phase. Clears all faults and pending disk errors, but does not restore severed links. */
    public void beginRecovery(long lengthNanos) {
        world.network().healAll();
        for (Node node : world.nodes()) {
            setClock(node, node.clock().steppedTo(0, world.nowNanos()));
            node.disk().clearErrors();
            node.disk().syncDelay().endEarly();
        }
        world.model().stopFaults(world.nodes());
        world.phases.beginRecovery(lengthNanos);
    }

    /** Requests that control return to the strategy if this round passes. */
    public void continueAfterRecovery() {
        world.phases.continueAfterRecovery();
    }

    /** Ends the recovery phase of a round that has passed its final checks. */
    public void passRound() {
        world.phases.passRound();
    }

    /** Begins another round, in which faults can happen again. */
    public void beginNextRound() {
        world.phases.beginNextRound();
        world.census().probesEnd();
        world.time().beginRound(world.nodes());
    }

    public CommandSecrets secrets() {
        return secrets;
    }

    /** Returns true if clients send this command to a node. */
    public boolean accepts(Node node, String command) {
        return world.system.accepts(node, secrets.restore(command));
    }

    /** Sends a client's command. */
    public void command(Endpoint client, Node node, String text) {
        if (!node.up()) {
            world.failures.commandLost(node);
        }
        Message command = world.clients.invoked(client, node, secrets.restore(text), world.system);
        world.port().calls().requested(command.operation(), text);
        world.pendingEvents.add(command);
    }

    /** Duplicates a message, even if its sender has crashed. */
    public void duplicate(Message message) {
        world.pendingEvents.add(world.clients.duplicated(message));
    }
}
