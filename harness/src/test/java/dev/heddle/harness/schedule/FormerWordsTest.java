package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import org.junit.jupiter.api.Test;

class FormerWordsTest {
    private static final String SCHEDULE = """
            heddle-schedule 1
            target: raft
            nodes: 3
            network: fifo
            seed: 1
            timing: asynchronous
            %s: election-safety
            %s: durability

            boot n1
            %s 10s
            """;

    private static Schedule parse(String selectedKey, String skippedKey, String event) throws ScheduleException {
        return ScheduleFormat.parse(SCHEDULE.formatted(selectedKey, skippedKey, event), "x", Faults.VOCABULARY);
    }

    @Test
    void aStoredScheduleIsWrittenWithTheCurrentWords() throws ScheduleException {
        assertEquals(SCHEDULE.formatted("properties", "skip-properties", "recovery-phase"),
                ScheduleFormat.write(parse("invariants", "skip-invariants", "settle")));
    }

    @Test
    void aFormerWordInTheWrongPlaceIsReportedAsItIsWritten() {
        ScheduleException header =
                assertThrows(ScheduleException.class, () -> parse("settle", "skip-properties", "recovery-phase"));
        ScheduleException event =
                assertThrows(ScheduleException.class, () -> parse("properties", "skip-properties", "invariants"));

        assertTrue(header.toString().contains("unknown header 'settle'"), header::toString);
        assertTrue(event.toString().contains("unknown event 'invariants'"), event::toString);
    }
}
