package dev.heddle.runner.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduleFileTest {
    private static final String HEAD = "heddle-schedule 1\ntarget: toy\nnodes: 2\nnetwork: udp\nseed: 7\n\n";

    @TempDir
    Path directory;

    private ScheduleFile read(String events) throws IOException {
        return ScheduleFile.read(Files.writeString(directory.resolve("a.schedule"), HEAD + events).toString());
    }

    @Test
    void aMessageThatMayEndInACommentIsNamedWithItsLine() throws IOException {
        ScheduleFile file = read("command c1 -> n1 a # b\n\ndeliver n1 -> n2 Ping #1 # see #12\n");
        assertEquals(Optional.of("a '#' in " + file.name() + ":9 was read as text, but may begin a comment; give the"
                + " comment a line of its own, or write \\u0023"), file.possibleComment());
    }

    @Test
    void aClearCommentAndAnEscapedSignAreNoDoubt() throws IOException {
        assertEquals(Optional.empty(),
                read("deliver n1 -> n2 Ping #1 # why\ndeliver n1 -> n2 Ping #1 \\u0023 see #12\n").possibleComment());
    }
}
