package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuantityTest {
    @Test
    void choosesSingularOrPlural() {
        assertEquals("1 reply", Quantity.of(1, "reply", "replies"));
        assertEquals("0 replies", Quantity.of(0, "reply", "replies"));
        assertEquals("1,024 replays", Quantity.of(1024, "replay"));
        assertEquals("2 steps",
                new Schedule(Header.of("toy", 1, 1), List.of(new Boot("n1"), new Crash("n1"))).length());
        assertEquals("1 step",
                new Schedule(Header.of("toy", 1, 1), List.of(new Boot("n1"))).length());
    }
}
