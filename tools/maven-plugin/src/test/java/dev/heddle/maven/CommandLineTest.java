package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandLineTest {
    private static final List<String> LINES = List.of(
            "heddle: the failure could not be verified", "  log: unknown bug 'x'",
            "heddle: unknown bug 'x' (see --help)",
            "  at X");

    @Test
    void errorInTheJsonIsNotAlsoLogged() {
        assertEquals(LINES.subList(0, 2), CommandLine.unreported(LINES, "unknown bug 'x'"));
    }

    @Test
    void progressIsNotHeldBackBehindAMessage() {
        List<String> logged = new ArrayList<>();
        List<String> held = new CommandLine(List.of(), List.of(), null, logged::add)
                .logUntilMessage(List.of("heddle: a note", "progress: 7 executions, 2 s", "  at X").iterator());
        assertEquals(List.of("progress: 7 executions, 2 s"), logged);
        assertEquals(List.of("heddle: a note", "  at X"), held);
    }

    @Test
    void withoutAnErrorAllLinesAreLogged() {
        assertEquals(LINES, CommandLine.unreported(LINES, ""));
    }
}
