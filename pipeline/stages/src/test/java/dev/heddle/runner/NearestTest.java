package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NearestTest {
    @Test
    void anUnknownNameIsReportedWithTheFirstKnownOnes() {
        List<String> known = IntStream.rangeClosed(1, 21).mapToObj(i -> "name" + (char) ('a' + i)).toList();
        assertEquals("unknown bug 'x' (known: " + String.join(", ", known.subList(0, 20)) + ", ...)",
                Nearest.unknown("bug", "x", known));
    }
}
