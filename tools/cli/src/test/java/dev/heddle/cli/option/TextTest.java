package dev.heddle.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.runner.Nearest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextTest {
    private static final List<String> BUGS = List.of("raft-45", "raft-46", "raft-56", "raft-58-initialization");

    @Test
    void theNearestNameIsSuggested() {
        String known = " (known: raft-45, raft-46, raft-56, raft-58-initialization)";
        assertEquals("unknown bug 'raft-54'; did you mean raft-45?" + known, Nearest.unknown("bug", "raft-54", BUGS));
        assertEquals("unknown bug 'raft-99'" + known, Nearest.unknown("bug", "raft-99", BUGS));
        assertEquals("unknown bug 'x' (known: none)", Nearest.unknown("bug", "x", List.of()));
    }
}
