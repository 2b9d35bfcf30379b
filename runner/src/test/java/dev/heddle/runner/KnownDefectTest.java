package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownDefectTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            rolling-update, 4s shutdown n1; 18s shutdown n2; 20s end
            none, 4s shutdown n1; 20s end
            none, 20s partition n1 | n2; 30s heal all; 31s cut n1 -> n3; 65s cut n2 -> n1; 70s end
            none, 4s shutdown n1; 10s pause n3 30s; 18s shutdown n2; 50s end
            second-failure, 20s partition n1 | n2; 30s heal all; 31s partition n1 n2 | n3; 70s end
            none, 20s partition n1 | n2; 30s heal all; 40s partition n1 n2 | n3; 70s end
            none, 20s partition n1 | n2; 30s heal all; 31s partition n1 n2 | n3; 38s end
            """)
    void theFaultsTellWhyASingletonRanTwice(String defect, String events) {
        Schedule schedule = new Schedule(Header.of("cluster", 3, 1),
                Stream.of(events.split("; ")).map(event -> Faults.VOCABULARY.parse("at " + event)).toList());
        assertEquals(defect, KnownDefect.of(Violation.of("one-singleton", List.of("n1", "n3"), "twice"), schedule)
                .map(KnownDefect::id).orElse("none"));
    }
}
