package dev.heddle.join;

import com.hazelcast.map.IMap;
import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.Matching;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Replays candidates, skipping those that passed in another process. Does the remote lookup only if replays are slow.
 */
final class SharedExperiment implements Experiment {
    private static final long LONG_NANOS = 10_000_000L;

    private final Experiment own;
    private final IMap<String, String> passed;
    private long lastNanos;

    /** @param passed the schedules without a violation, by a hash */
    SharedExperiment(Experiment own, IMap<String, String> passed) {
        this.own = own;
        this.passed = passed;
    }

    @Override
    public Execution run(Candidate candidate) {
        // In asynchronous time, equivalentMatchings needs the replay that has just run.
        boolean shared = lastNanos > LONG_NANOS && candidate.schedule().header().timing().simulated();
        String hash = shared ? hash(candidate) : null;
        if (shared && Members.connected(() -> passed.containsKey(hash), false)) {
            return null;
        }
        long startNanos = WallClock.nanos();
        Execution execution = own.run(candidate);
        lastNanos = WallClock.nanos() - startNanos;
        if (shared && execution == null) {
            Members.connected(() -> passed.put(hash, ""), null);
        }
        return execution;
    }

    private static String hash(Candidate candidate) {
        String text = ScheduleFormat.write(candidate.schedule());
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public List<Matching> equivalentMatchings() {
        return own.equivalentMatchings();
    }

    @Override
    public Execution runRandom(Header header, long number) {
        return own.runRandom(header, number);
    }

    @Override
    public void close() {
        own.close();
    }
}
