package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.call.CallingTool;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A toy service in which a command causes four calls. The tests of the sweep give it bugs, and read what it did. */
final class Forwarder implements Target, TargetSystem {

    private static final List<String> CALLS = List.of("Reserve", "Debit", "Credit", "Audit");
    private static final long CALL_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Runs at each start of the system. */
    IntConsumer onStart = number -> {};
    /** Decides whether the command with the given 1-based number in its execution causes calls. */
    IntPredicate forwards = number -> true;
    /** The call that must eventually arrive for each command. */
    String needed = "";
    /** True if the next command makes up for a lost call. */
    boolean catchesUp;
    /** True if only the recovery phase can see that the needed call is missing. */
    boolean failsLate;
    /** True if it has no recovery time, and only the check after the last quiet period sees the missing call. */
    boolean failsLast;
    /** The number of calls that a migration tool makes at the start. If there are any, the service also polls. */
    int migrations;
    /** The time after which the needed call is repeated if it was lost; 0 if it never is. */
    long retryNanos;

    int starts;
    int retries;
    int recoveries;
    private World world;
    private int commands;
    private int missing;
    private int checksSinceCommand;
    private CallingTool tool = CallingTool.NONE;

    /** Returns the options of a search whose only fault is the loss of a message. */
    SearchOptions options(SweepLimits sweep, long executions, TimeBudget time, int jobs) {
        RunOptions run = RunOptions.on(NetworkKind.UDP).withTiming(Timing.SIMULATED)
                .withLimits(Limits.ofTime(Duration.ofSeconds(90)));
        FuzzSettings settings = new FuzzSettings(workload(), 1, -1, Set.of(Faults.ofMove("drop").orElseThrow()),
                Map.of(), FuzzSettings.ROLLOUT_GAP, sweep);
        return new SearchOptions(
                Header.of("toy", 2, 1), Set.of("arrives"), run, settings, executions, time, jobs, false);
    }

    private final class Arrives implements Invariant, Monitor {

        @Override
        public String id() {
            return "arrives";
        }

        @Override
        public Monitor newMonitor() {
            return this;
        }

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            return null;
        }

        @Override
        public boolean awaits(Cluster cluster) {
            return missing > 0 && !failsLate;
        }

        @Override
        public Violation atEnd(Cluster cluster, boolean afterRecovery) {
            recoveries += afterRecovery ? 1 : 0;
            checksSinceCommand++;
            boolean isDue = failsLast ? checksSinceCommand > 1 : afterRecovery;
            return isDue && missing > 0 ? Violation.of(id(), List.of(), needed + " is missing") : null;
        }
    }

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2");
    }

    /** Returns only the node that forwards, because the other one is its partner and no replica. */
    @Override
    public List<String> replicas() {
        return List.of("n1");
    }

    @Override
    public List<Invariant> invariants() {
        return List.of(new Arrives());
    }

    @Override
    public int recoveryMillis() {
        return failsLast ? 0 : 60_000;
    }

    @Override
    public Preferences preferences() {
        Preferences usual = Preferences.DEFAULT;
        return new Preferences(usual.timing(), usual.commands(), usual.weights(), usual.maxClockSkew(),
                usual.recoveryShare(), usual.limits(), failsLast ? Duration.ofSeconds(1) : Duration.ZERO);
    }

    @Override
    public Workload workload() {
        return (count, rng) -> new Workload.Draw("Pay");
    }

    @Override
    public TargetSystem open(World opened) {
        world = opened;
        world.port().calls().locateBy(() -> {
            CallStack stack = new CallStack(List.of(), List.of(), "", tool);
            return () -> stack;
        });
        return this;
    }

    @Override
    public Message command(Endpoint client, Node node, String text, int operation) {
        return new ToyMessage(client, node.endpoint(), text, command -> forward(node));
    }

    private void forward(Node node) {
        commands++;
        checksSinceCommand = 0;
        if (catchesUp) {
            missing = 0;
        }
        if (forwards.test(commands)) {
            CALLS.forEach(text -> after(CALL_GAP_NANOS * CALLS.indexOf(text), node, () -> call(node, text)));
        }
    }

    private void call(Node node, String text) {
        int weight = text.equals(needed) ? 1 : 0;
        missing += weight;
        Endpoint peer = world.nodes().get(1 - node.index()).endpoint();
        world.port().send(new ToyMessage(node.endpoint(), peer, text, message -> missing -= weight));
        if (weight > 0 && retryNanos > 0) {
            int missingBefore = missing - weight;
            after(TIMEOUT_NANOS, node, () -> {
                if (missing > missingBefore) {
                    world.port().enters();
                    after(retryNanos, node, () -> retry(node));
                }
            });
        }
    }

    private void retry(Node node) {
        retries++;
        missing--;
        call(node, needed);
    }

    private void poll(Node node) {
        after(POLL_NANOS, node, () -> {
            call(node, "Poll");
            poll(node);
        });
    }

    private void after(long nanos, Node node, Runnable work) {
        world.port().arm(new ToyTimer(node.endpoint(), world.nowNanos() + nanos, "work", work));
    }

    @Override
    public NodeView view(Node node) {
        return field -> {};
    }

    @Override
    public void start(Node node) {
        if (node.index() == 0) {
            commands = 0;
            missing = 0;
            starts++;
            onStart.accept(starts);
        } else if (migrations > 0) {
            tool = CallingTool.MIGRATION;
            IntStream.range(0, migrations).forEach(i -> call(node, "Migrate" + (char) ('A' + i)));
            tool = CallingTool.NONE;
            poll(node);
        }
    }

    @Override
    public void stop(Node node) {}

    @Override
    public void reset() {}

    @Override
    public void close() {}
}
