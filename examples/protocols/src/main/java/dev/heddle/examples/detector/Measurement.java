package dev.heddle.examples.detector;

import dev.heddle.harness.event.At;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.fault.End;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.random.NodeRandom;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.ScheduleReplay;
import dev.heddle.harness.world.World;
import dev.heddle.runner.ScenarioSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A measurement of the accuracy and detection time of two detectors that monitor each other over a simulated link. */
final class Measurement {
    private static final String WATCHER = "n1";
    private static final String WATCHED = "n2";
    private static final long SECOND = 1_000_000_000;
    /** The virtual duration of one execution, short enough for its events to fit in memory. */
    private static final long RUN_NANOS = 6 * 3600 * SECOND;
    private static final double RUNS_OF_DAY = 4;
    private static final int CRASHES = 40;
    private static final long CRASH_AFTER = 600 * SECOND;
    private static final long NOTICED_AFTER = 300 * SECOND;
    /** The scenario, loaded again so that it is woven. It runs on the Akka that {@code heddle.jar} bundles. */
    private static final TargetFactory DETECTORS = ScenarioSource.of(DetectorScenario.class).factory();

    /**
     * The quality of a detector, as defined by Chen, Toueg and Aguilera, "On the Quality of Service of Failure
     * Detectors", IEEE Trans. Computers 51(5), 2002.
     *
     * @param accusationsPerDay wrong suspicions per link per day
     * @param wrongShare the fraction of time for which a live node is suspected
     * @param meanSeconds the mean time from a crash to its detection
     * @param worstSeconds the longest time from a crash to its detection
     */
    record Quality(double accusationsPerDay, double wrongShare, double meanSeconds, double worstSeconds) {}

    private final Profile profile;
    private final long seed;
    private final Target target;

    /** @param patience the value of the scenario's option {@code patience} */
    Measurement(Profile profile, String patience, long seed) {
        this.profile = profile;
        this.seed = seed;
        TreeMap<String, String> options = new TreeMap<>();
        options.put("patience", patience);
        target = DETECTORS.create(2, NetworkKind.FIFO, List.of(), options);
    }

    /** Measures the detectors for the given number of simulated days, with delays scaled by {@code factor}. */
    Quality at(double factor, double days) {
        Timing timing = new Timing(Timing.Model.SIMULATED, profile.latency(factor));
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(timing).withMaxDeliveries(Long.MAX_VALUE);
        try (Coordinator coordinator = new Coordinator(target, List.of(), options)) {
            return measure(coordinator, days);
        }
    }

    private Quality measure(Coordinator coordinator, double days) {
        int runs = (int) Math.ceil(days * RUNS_OF_DAY);
        SuspicionRecorder accuracy = new SuspicionRecorder(true);
        for (int run = 0; run < runs; run++) {
            Outages outages = new Outages(profile, Rng.ofExecution(seed, run));
            List<At> events = new ArrayList<>(outages.of(WATCHER, WATCHED, RUN_NANOS));
            events.addAll(outages.of(WATCHED, WATCHER, RUN_NANOS));
            simulate(coordinator, run, events, RUN_NANOS, accuracy.begun());
        }
        double total = 0;
        double worst = 0;
        for (int crash = 0; crash < CRASHES; crash++) {
            long at = CRASH_AFTER + crash * SECOND / CRASHES;
            SuspicionRecorder completeness = new SuspicionRecorder(false);
            simulate(coordinator, ~crash, List.of(new At(at, new Crash(WATCHED))), at + NOTICED_AFTER,
                    completeness.begun());
            double seconds = (double) (completeness.sinceNanos(WATCHER) - at) / SECOND;
            total += Math.max(0, seconds);
            worst = Math.max(worst, seconds);
        }
        double linkDays = 2 * runs / RUNS_OF_DAY;
        return new Quality(
                accuracy.accusations / linkDays, (double) accuracy.wrongNanos / (2.0 * runs * RUN_NANOS),
                total / CRASHES, worst);
    }

    private void simulate(Coordinator coordinator, long run, List<At> events, long endNanos, StepListener listener) {
        List<Event> schedule = new ArrayList<>();
        events.stream().filter(event -> event.nanos() < endNanos).sorted(Comparator.comparingLong(At::nanos))
                .forEach(schedule::add);
        schedule.add(new At(endNanos, new End()));
        coordinator.run(NodeRandom.seedOfExecution(seed, run), ScheduleReplay.strict(schedule), listener);
    }

    private static boolean suspects(NodeView view) {
        boolean[] suspects = {false};
        view.fields((name, value) -> suspects[0] |=
                name.equals("suspects") && value instanceof Set<?> peers && !peers.isEmpty());
        return suspects[0];
    }

    /** Records suspicions and the times at which they began. */
    private static final class SuspicionRecorder implements StepListener {
        private final boolean wrong;
        private final TreeMap<String, Long> since = new TreeMap<>();
        private long accusations;
        private long wrongNanos;

        /** @param wrong true if every suspicion is wrong because no node crashes */
        SuspicionRecorder(boolean wrong) {
            this.wrong = wrong;
        }

        /** Clears all suspicions for the next run, and returns this instance. */
        SuspicionRecorder begun() {
            since.clear();
            return this;
        }

        /**
         * Returns the time since which the node has suspected its peer, or {@link Long#MAX_VALUE} if there is no
         * current suspicion.
         */
        long sinceNanos(String node) {
            return since.getOrDefault(node, Long.MAX_VALUE);
        }

        @Override
        public void stepped(dev.heddle.harness.event.Action action, World world) {
            int node = world.acted();
            if (node < 0 || world.cluster().view(node) == null) {
                return;
            }
            long now = world.nowNanos() - World.EPOCH_NANOS;
            boolean suspects = suspects(world.cluster().view(node));
            Long before = since.get(world.name(node));
            if (suspects && before == null) {
                since.put(world.name(node), now);
                accusations++;
            } else if (!suspects && before != null) {
                since.remove(world.name(node));
                wrongNanos += wrong ? now - before : 0;
            }
        }
    }
}
