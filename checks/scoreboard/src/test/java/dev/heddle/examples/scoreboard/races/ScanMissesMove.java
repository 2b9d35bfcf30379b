package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * A scan looks for a lease in 200 slots, while another thread moves the lease to the previous slot. One preemption is
 * enough, but only at one visit to the line, which is neither the first nor the last.
 */
class ScanMissesMove extends RacyTests {
    @Override
    void check(boolean fixed) throws Exception {
        List<AtomicBoolean> slots = Stream.generate(AtomicBoolean::new).limit(200).toList();
        slots.get(195).set(true);
        AtomicBoolean found = new AtomicBoolean();
        together(() -> {
            synchronized (fixed ? this : new Object()) {
                found.set(slots.stream().filter(slot -> slot.get()).count() > 0);
            }
        }, () -> {
            synchronized (fixed ? this : new Object()) {
                slots.get(194).set(true);
                slots.get(195).set(false);
            }
        });
        assertTrue(found.get());
    }
}
