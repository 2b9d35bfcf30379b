package dev.heddle.report.explanation;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.command.StatedLoad.RecoveryGoal;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.load.Goodput;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.load.WatchedQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The requests, replies, calls, queues and faults of one execution, sampled once in each simulated second. */
public final class Traffic implements StepListener {
    static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The terms for a scenario without a load: every reply counts, except for an error. */
    public static final RecoveryGoal ANY_REPLY =
            new RecoveryGoal(Duration.ZERO, Duration.ofDays(1), Optional.of(reply -> !reply.error()), false);

    private static final int MAX_ROUTES = 100;

    final Count requests = new Count();

    private final RecoveryGoal goal;
    private final Map<CallId.Route, Calls> calls = new LinkedHashMap<>();
    private final List<Fault> faults = new ArrayList<>();
    private List<WatchedQueue> backlogs = List.of();
    private Map<String, Integer> dropped = Map.of();
    private Optional<Goodput> goodput = Optional.empty();
    private long sampledSecond;
    private long endNanos;

    /** A running total, and its history. */
    static final class Count {
        private final NavigableMap<Long, Long> totalsByNanos = new TreeMap<>(Map.of(0L, 0L));
        private long total;

        /** Returns the increase between two simulated times. */
        long between(long fromNanos, long toNanos) {
            return totalsByNanos.floorEntry(toNanos).getValue() - totalsByNanos.floorEntry(fromNanos).getValue();
        }

        private void sample(long nanos) {
            totalsByNanos.put(nanos, total);
        }
    }

    /**
     * The calls with one route.
     *
     * @param first the call from which their source line is taken
     * @param unawaited counts those that serve no request whose client is still waiting
     */
    record Calls(Call first, Count count, Count unawaited) {}

    /** A fault, and the simulated times between which it lasts. */
    public record Fault(Event event, long fromNanos, long toNanos) {
        static final long UNTIL_REPAIRED = Long.MAX_VALUE;
    }

    public Traffic(RecoveryGoal goal) {
        this.goal = goal;
    }

    @Override
    public void begins(World world) {
        goodput = Optional.of(new Goodput(world, goal));
        world.port().backlogs().follow();
        world.port().calls().countBy(call -> count(call, world));
    }

    private void count(Call call, World world) {
        boolean isOfApplication = !world.node(call.parties().caller()).isClient() && call.parties().write() == null;
        if (isOfApplication && (calls.size() < MAX_ROUTES || calls.containsKey(call.route()))) {
            Calls ofRoute = calls.computeIfAbsent(call.route(), route -> new Calls(call, new Count(), new Count()));
            ofRoute.count.total++;
            ofRoute.unawaited.total += call.precededReply() ? 0 : 1;
        }
    }

    @Override
    public void stepped(Action action, World world) {
        endNanos = world.nowNanos();
        // The totals so far belong to the seconds before this step.
        if (endNanos / SECOND_NANOS > sampledSecond) {
            sampleTotals((sampledSecond + 1) * SECOND_NANOS);
            sampledSecond = endNanos / SECOND_NANOS;
            world.port().backlogs().sample();
        }
        Goodput served = goodput.orElseThrow();
        served.update();
        requests.total = served.sent();
        if (action instanceof Intervention && world.history().isCurrentChosen()) {
            addFault(At.plain(action.toEvent()), world);
        }
        backlogs = world.port().backlogs().all();
        dropped = world.port().backlogs().dropped();
    }

    private void sampleTotals(long nanos) {
        requests.sample(nanos);
        for (Calls ofRoute : calls.values()) {
            ofRoute.count.sample(nanos);
            ofRoute.unawaited.sample(nanos);
        }
    }

    private void addFault(Event event, World world) {
        faults.replaceAll(fault -> {
            boolean ends = event instanceof BeginRecovery || event.ends(fault.event);
            return ends ? new Fault(fault.event, fault.fromNanos, Math.min(fault.toNanos, endNanos)) : fault;
        });
        boolean isRepair = event instanceof Recover || (event instanceof ExternalAction repair && repair.isRepair());
        boolean isCrash = event instanceof Crash || event instanceof CrashPoint;
        if ((event.faultFree() && !isCrash) || event.last() || isRepair) {
            return;
        }
        boolean needsRepair = isCrash || event instanceof Shutdown || event instanceof PartitionFault.Partition;
        long toNanos = needsRepair ? Fault.UNTIL_REPAIRED : Math.max(endNanos, world.cluster().lastFaultNanos());
        faults.add(new Fault(event, endNanos, toNanos));
    }

    /** Returns the timely, successful replies. Only the whole execution shows which kinds of reply are normal. */
    Count replies() {
        Count replies = new Count();
        long firstFaultNanos = faults.isEmpty() ? endNanos : faults.get(0).fromNanos;
        goodput.orElseThrow().successNanos(firstFaultNanos).forEach(nanos -> {
            replies.total++;
            replies.sample((nanos / SECOND_NANOS + 1) * SECOND_NANOS);
        });
        return replies;
    }

    public long endNanos() {
        return endNanos;
    }

    /** Returns the end of the last second that has passed in full. */
    long sampledNanos() {
        return sampledSecond * SECOND_NANOS;
    }

    public List<Fault> faults() {
        return faults;
    }

    public List<Calls> calls() {
        return List.copyOf(calls.values());
    }

    /** Returns the queues that have been long. They must be read before the world begins another execution. */
    List<WatchedQueue> backlogs() {
        return backlogs;
    }

    /** Returns the number of messages that each full queue has dropped, in the order of the queues' names. */
    Map<String, Integer> dropped() {
        return dropped;
    }
}
