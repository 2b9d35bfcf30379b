package dev.heddle.benchmarks;

import dev.heddle.harness.search.watchdog.WallClock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The throughput of several probes. Each probe gets one time slice per round, and its rate is the median of the rounds
 * after warm-up.
 */
final class Rates {
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;
    private static final long MIN_SLICE_NANOS = 1_000_000;

    private final Map<String, RateProbe> probes = new LinkedHashMap<>();
    private final Map<String, List<Double>> rates = new LinkedHashMap<>();

    void add(String name, RateProbe probe) {
        probes.put(name, probe);
        rates.put(name, new ArrayList<>());
    }

    /**
     * Runs all rounds, aiming to finish at {@code endNanos} on the {@link WallClock}. If a slice overruns, the
     * remaining slices are shortened.
     */
    void measureUntil(long endNanos) {
        int slices = (WARM_UPS + ROUNDS) * probes.size();
        for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
            for (Map.Entry<String, RateProbe> probe : probes.entrySet()) {
                long start = WallClock.nanos();
                long done = probe.getValue().work(Math.max(MIN_SLICE_NANOS, (endNanos - start) / slices--));
                double seconds = (WallClock.nanos() - start) / 1e9;
                if (round >= WARM_UPS) {
                    rates.get(probe.getKey()).add(done / seconds);
                }
            }
        }
    }

    /** Returns the median rate of a probe, in units per second. */
    double of(String name) {
        return median(rates.get(name));
    }

    /** Returns the median ratio of two probes, measured within the same round. */
    double ratio(String name, String to) {
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            ratios.add(rates.get(name).get(i) / rates.get(to).get(i));
        }
        return median(ratios);
    }

    /** Returns the median, or the upper of the two middle values if the count is even. */
    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
