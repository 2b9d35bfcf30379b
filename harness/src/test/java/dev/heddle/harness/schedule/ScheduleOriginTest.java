package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.harness.inject.fault.Faults;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleOriginTest {
    private static final Schedule SCHEDULE =
            new Schedule(Header.of("toy", 2, 7), List.of(Faults.VOCABULARY.parse("crash n1")));
    private static final String FOUND = ScheduleFormat.write(SCHEDULE, ScheduleOrigin.FOUND, List.of("a comment"));

    @Test
    void eachOriginIsReadBack() throws ScheduleException {
        for (ScheduleOrigin origin : ScheduleOrigin.values()) {
            String text = ScheduleFormat.write(SCHEDULE, origin, List.of());
            assertEquals(origin, originOf(text));
            assertEquals(SCHEDULE, ScheduleFormat.parse(text, "file", Faults.VOCABULARY));
        }
    }

    @Test
    void aChangedFileIsNoLongerFound() {
        assertEquals(ScheduleOrigin.EDITED, originOf(FOUND.replace("crash n1", "crash n2")));
        assertEquals(ScheduleOrigin.EDITED, originOf(FOUND.replace("seed: 7", "seed: 8")));
        assertEquals(ScheduleOrigin.EDITED, originOf(FOUND.replaceFirst("found \\w+", "found")));
        assertEquals(ScheduleOrigin.WRITTEN, originOf(FOUND.replaceFirst("origin: .*\n", "")));
    }

    @Test
    void commentsAndLineEndsMayChange() {
        assertEquals(ScheduleOrigin.FOUND,
                originOf(FOUND.replace("a comment", "another").replace("\n", "\r\n")));
    }

    @Test
    void anUnknownOriginIsRefused() {
        String text = FOUND.replaceFirst("found \\w+", "dreamt");
        assertThrows(ScheduleException.class, () -> ScheduleFormat.parse(text, "file", Faults.VOCABULARY));
    }

    private static ScheduleOrigin originOf(String text) {
        return ScheduleLines.of(text).origin();
    }
}
