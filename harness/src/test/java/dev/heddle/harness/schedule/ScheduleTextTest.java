package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleTextTest {
    private static final String CLEAN = """
            heddle-schedule 1
            target: Shop
            nodes: 2
            network: fifo
            seed: 1
            timing: asynchronous
            violation: in-stock

            boot n1
            command c1 -> n1 buy  two
            deliver c1 -> n1 buy  two #1
            """;

    private static ScheduleText read(String text) throws ScheduleException {
        return ScheduleFormat.parseText(text, "a", Faults.VOCABULARY);
    }

    private static String found() throws ScheduleException {
        return ScheduleFormat.write(read(CLEAN).schedule(), ScheduleOrigin.FOUND, List.of());
    }

    private static List<Event> events(String line) {
        return List.of(Faults.VOCABULARY.parse(line));
    }

    @Test
    void spacesWithinATextAreData() throws ScheduleException {
        assertEquals(CLEAN, ScheduleFormat.write(read(CLEAN).schedule()));
        assertEquals(ScheduleOrigin.EDITED, read(found().replace("buy  two", "buy two")).origin());
    }

    @Test
    void aCommentMayFollowAnyLineThatDoesNotEndInAText() throws ScheduleException {
        ScheduleText commented = read(CLEAN.replaceAll("(?<!two)\n", " # why\n"));
        assertEquals(read(CLEAN).schedule(), commented.schedule());
        assertEquals(List.of(), commented.eventsWithPossibleComment());
    }

    @Test
    void theChecksumShowsThatACommentFollowsAText() throws ScheduleException {
        ScheduleText commented = read(found().replace("\n", " # see #12\n"));
        assertEquals(read(CLEAN).schedule(), commented.schedule());
        assertEquals(ScheduleOrigin.FOUND, commented.origin());
    }

    @Test
    void withoutAChecksumSuchACommentIsTextAndIsReported() throws ScheduleException {
        ScheduleText commented = read(CLEAN.replace("\n", " # see #12\n"));
        assertNotEquals(read(CLEAN).schedule(), commented.schedule());
        assertEquals(List.of(2, 3), commented.eventsWithPossibleComment());
    }

    @Test
    void theLastLineBreakMayBeMissingOnlyIfTheFileIsKnownToBeWhole() throws ScheduleException {
        assertEquals(read(CLEAN).schedule(), read(found().strip()).schedule());
        assertEquals(4, read(CLEAN + "recovery-phase 10s").eventLines().size());

        String cut = found().substring(0, found().indexOf(" two"));
        String refusal = assertThrows(ScheduleException.class, () -> read(cut)).getMessage();
        assertTrue(refusal.contains("may be truncated"), refusal);
    }

    @Test
    void replacingEventsKeepsTheOtherLinesTheCommentsAndTheOrigin() throws ScheduleException {
        String saved = ("# licence\n" + found()).replace("boot n1", "  boot   n1 # first").replace("#1", "#1 # last")
                .replace("two\n", "two\t# second\n").replace("\n", "\r\n");
        assertEquals(saved, read(saved).replacing(1, Map.of()));

        String changed = read(saved)
                .replacing(-5, Map.of(1, events("boot n2"), 2, events("command c1 -> n2 buy"), 3, List.of()));
        assertTrue(changed.startsWith("# licence\r\nheddle-schedule 1\r\n"), changed);
        assertTrue(changed.endsWith("\r\n  boot n2 # first\r\n# second\r\ncommand c1 -> n2 buy\r\n# last\r\n"),
                changed);
        assertEquals(ScheduleOrigin.FOUND, read(changed).origin());
        assertEquals(-5, read(changed).schedule().header().seed());
    }

    @Test
    void aWrittenScheduleHasTheLinesThatAReaderFinds() throws ScheduleException {
        assertEquals(read(CLEAN), ScheduleText.of(read(CLEAN).schedule()));
    }
}
