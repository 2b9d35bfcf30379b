package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.minimizer.engine.Relay;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RerunsTest {
    @Test
    void triesFourVariantsOfAVeryLongExecution() {
        Header header = Header.of("relay", 2, 1);
        Relay target = Relay.of(2, 9);
        List<Event> boot = List.of(Faults.VOCABULARY.parse("boot n1"));
        try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
            Replays inflated = (schedule, listener) -> replayer.strict(schedule,
                    (action, world) -> IntStream.range(0, 200_000).forEach(i -> listener.stepped(action, world)))
                    .outcome();
            Reruns reruns = new Reruns(inflated, header, null);
            assertEquals(4, IntStream.range(0, 10).filter(i -> reruns.pass(boot)).count());
        }
    }
}
