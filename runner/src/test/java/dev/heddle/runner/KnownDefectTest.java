package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fuzz.Find;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownDefectTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            rolling-update, 4s shutdown n1; 18s shutdown n2; 20s end
            rolling-update, 4s shutdown n1; 5s fail-call n2 #1; 18s shutdown n2; 20s end
            none, 4s shutdown n1; 20s end
            none, 4s shutdown n1; 60s shutdown n2; 62s end
            none, 4s shutdown n1; 5s sever n2 -> n3; 18s shutdown n2; 50s end
            none, 10s pause n1 50s; 11s end
            long-pause, 10s pause n1 50s; 61s end
            none, 20s partition n1 | n2; 21s heal all; 60s end
            none, 20s partition n1 | n2; 30s heal all; 31s cut n1 -> n3; 65s cut n2 -> n1; 70s end
            none, 4s shutdown n1; 10s pause n3 30s; 18s shutdown n2; 50s end
            second-failure, 20s partition n1 | n2; 30s heal all; 31s partition n1 n2 | n3; 70s end
            none, 20s partition n1 | n2; 30s heal all; 40s partition n1 n2 | n3; 70s end
            none, 20s partition n1 | n2; 30s heal all; 31s partition n1 n2 | n3; 38s end
            """)
    void theFaultsTellWhyASingletonRanTwice(String defect, String events) {
        Schedule schedule = schedule(events);
        assertEquals(defect, KnownDefect.of(Violation.of("one-singleton", List.of("n1", "n3"), "twice"), schedule)
                .map(KnownDefect::id).orElse("none"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            slow-leave, DownSelfQuarantinedByRemote, 2s shutdown n2; 11s shutdown n1; 15s end
            none, DownSelfQuarantinedByRemote, 2s crash n2; 15s end
            two-crashes, DownIndirectlyConnected, 5s crash n2; 10s pause n1 28s; 35s end
            none, DownIndirectlyConnected, 5s crash n2; 6s sever n3 -> n4; 10s crash n1; 35s end
            """)
    void theDecisionAndTheFaultsTellWhyAMajorityWasRemoved(String defect, String decision, String events) {
        assertEquals(defect, KnownDefect.of(Violation.of("majority-survives", List.of("n3"), decision),
                schedule(events)).map(KnownDefect::id).orElse("none"));
    }

    @Test
    void theKindsOfFaultTellOtherFindsOfAClusterApart() {
        Schedule schedule = schedule("4s cut n1 -> n2; 5s crash n3; 6s recover n3; 7s crash n1; 50s end");
        Violation twice = Violation.of("one-entity", List.of("n1", "n3"), "twice");
        String cause = KnownDefect.causeOf(new Find(0, new Outcome.Violated(twice), schedule));
        assertEquals("one-entity after crash, partition", cause);
        assertTrue(KnownDefect.covers("one-entity", cause));
        assertFalse(KnownDefect.covers("one-entity after crash", cause));
    }

    private static Schedule schedule(String events) {
        return new Schedule(Header.of("cluster", 3, 1),
                Stream.of(events.split("; ")).map(event -> Faults.VOCABULARY.parse("at " + event)).toList());
    }
}
