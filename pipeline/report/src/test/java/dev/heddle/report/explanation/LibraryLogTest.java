package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryLogTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OUT  | 00:00:00.789 [main] DEBUG SqlScript - Executing SQL | true
            OUT  | 00:00:00.789 [main] WARN Pool - connection is broken | false
            OUT  | 00:00:00.789 ERROR Router - TRACE is not allowed     | false
            WARN | cannot enable DEBUG                                  | false
            """)
    void aDebugLineIsNoiseEvenIfABackendHasPrintedIt(String level, String text, boolean noise) {
        assertEquals(noise, LibraryLog.isNoise(line(level, text)));
    }

    @Test
    void onlyTheMessageOfAJsonLineIsShown() {
        assertEquals("pool is empty",
                LibraryLog
                        .excerpt(line("OUT", "{\"@version\":\"1\",\"message\":\"pool is empty\",\"level\":\"WARN\"}")));
    }

    private static Note line(String level, String text) {
        return new Note(Note.Kind.LOG, Clause.value(text), level, Note.Site.NONE);
    }
}
