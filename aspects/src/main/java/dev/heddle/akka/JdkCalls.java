package dev.heddle.akka;

import dev.heddle.akka.jdk.JdkController;
import dev.heddle.akka.jdk.Unwind;
import dev.heddle.harness.world.ApplicationLog;
import dev.heddle.harness.world.Endpoint;
import java.util.function.BooleanSupplier;

/** Answers the JDK calls of controlled code: with virtual time, random bits or tasks, or with a refusal. */
final class JdkCalls implements JdkController {
    /** The polling interval for a future, and the wait that counts as endless, in virtual time. */
    private static final long WAIT_NANOS = 100_000_000;
    private static final long LONGEST_WAIT_NANOS = 300_000_000_000L;

    private final SystemController controller;
    private final RunQueue queue;

    JdkCalls(SystemController controller, RunQueue queue) {
        this.controller = controller;
        this.queue = queue;
    }

    SystemController controller() {
        return controller;
    }

    @Override
    public long wallNanos() {
        long now = controller.port().nowNanos();
        NodeSlot slot = controller.slot();
        return slot == null ? now : slot.node().wallNanos(now);
    }

    @Override
    public long monotonicNanos() {
        long now = controller.port().nowNanos();
        NodeSlot slot = controller.slot();
        return slot == null ? now : slot.node().monotonicNanos(now);
    }

    @Override
    public long draw() {
        Infrastructure infrastructure = controller.infrastructure();
        return infrastructure.active() ? infrastructure.draw() : controller.port().random().nextLong();
    }

    @Override
    public ApplicationLog log() {
        return controller.port().log();
    }

    /** A cluster node may block on its actors, timers or other nodes, typically during start-up. */
    @Override
    public boolean runUntil(BooleanSupplier condition, long nanos) {
        queue.runUntil(condition);
        long begin = controller.port().nowNanos();
        while (!controller.registry().sharesSystem() && !condition.getAsBoolean() && othersCanRun()) {
            if (controller.port().nowNanos() - begin >= Math.min(nanos, LONGEST_WAIT_NANOS)) {
                return nanos > LONGEST_WAIT_NANOS;
            }
            sleep(Math.min(nanos, WAIT_NANOS));
        }
        return true;
    }

    @Override
    public void sleep(long nanos) {
        if (othersCanRun()) {
            Endpoint sleeper = controller.owner();
            boolean busy = controller.running() != null;
            controller.whileOthersRun(() -> {
                controller.port().sleep(nanos, sleeper, busy);
                return null;
            });
        } else if (!controller.stopping()) {
            controller.port().pass(nanos);
        }
    }

    @Override
    public boolean sleepWithOthers() {
        Endpoint sleeper = controller.owner();
        boolean busy = controller.running() != null;
        return othersCanRun() && controller.whileOthersRun(() -> controller.port().sleepWithOthers(sleeper, busy));
    }

    /** Returns false if the running code belongs to no node, or holds a lock that could block other handlers. */
    private boolean othersCanRun() {
        return controller.owner() != null && !controller.stopping() && !HeldLocks.any();
    }

    @Override
    public void submit(Runnable task) {
        Endpoint owner = controller.owner();
        if (owner == null) {
            queue.add(task);
        } else {
            controller.port().submit(new AkkaTask(controller, owner, task));
        }
    }

    @Override
    public Unwind refuse(String what, String remedy) {
        // Work that Akka does for a node counts as the node's.
        Endpoint owner = controller.owner() == null ? controller.port().running() : controller.owner();
        String who = owner == null ? "the actor system" : owner.name();
        if (!controller.stopping()) {
            controller.port().uncontrolled(FailureReports.uncontrolled(who + " " + what, remedy));
            controller.infrastructure().touched();
        }
        return new Unwind(who + " " + what);
    }

    @Override
    public ClassLoader loader() {
        return controller.loader();
    }
}
