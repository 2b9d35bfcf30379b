package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandLineTest {
    private static final List<String> LINES = List.of(
            "heddle: the find could not be verified", "  log: unknown bug 'x'", "heddle: unknown bug 'x' (see --help)",
            "  at X");

    @Test
    void errorInTheJsonIsNotAlsoLogged() {
        assertEquals(LINES.subList(0, 2), CommandLine.unreported(LINES, "unknown bug 'x'"));
    }

    @Test
    void withoutAnErrorAllLinesAreLogged() {
        assertEquals(LINES, CommandLine.unreported(LINES, ""));
    }
}
