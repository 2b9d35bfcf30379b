package dev.heddle.examples.detector;

import dev.heddle.harness.event.At;
import dev.heddle.harness.fault.PartitionFault.Cut;
import dev.heddle.harness.fault.PartitionFault.Heal;
import dev.heddle.harness.random.Rng;
import java.util.ArrayList;
import java.util.List;

/** A generator of random link outages. */
final class Outages {
    private static final double NANOS_OF_MINUTE = 60e9;
    private static final double FOR_EVER = 1e18;

    private final Profile profile;
    private final Rng rng;

    Outages(Profile profile, Rng rng) {
        this.profile = profile;
        this.rng = rng;
    }

    /** Returns the outages and repairs of one direction of a link. */
    List<At> of(String from, String to, long untilNanos) {
        List<At> events = new ArrayList<>();
        long time = exponentialNanos(profile.uptimeMinutes());
        while (time < untilNanos) {
            events.add(new At(time, new Cut(from, to)));
            time += exponentialNanos(Profile.OUTAGE_MINUTES);
            events.add(new At(time, new Heal(from, to)));
            time += exponentialNanos(profile.uptimeMinutes());
        }
        return events;
    }

    private long exponentialNanos(double meanMinutes) {
        double nanos = -StrictMath.log(1 - rng.nextDouble()) * meanMinutes * NANOS_OF_MINUTE;
        return 1 + (long) Math.min(nanos, FOR_EVER);
    }
}
