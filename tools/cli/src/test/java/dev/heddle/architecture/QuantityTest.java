package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All counts are formatted by {@code Quantity}, so that no output says "1 steps". */
class QuantityTest {
    /** The modules that can use {@code Quantity}. */
    private static final List<String> MODULES =
            List.of("harness", "invariants", "minimizer", "report", "debugger", "aspects", "cli", "junit");
    private static final String MANY = "(deliveries|externals|nodes|replays|executions|events|searches|steps"
            + "|violations|transitions|states|records|characters|schedules|finds)\\b(?!/)";
    /** Matches a number followed by a plural noun, in a concatenation or a format string. */
    private static final Pattern BY_HAND =
            Pattern.compile("(\\w|\\)) \\+ \"(,? (more )?)" + MANY + "|%,?d (more )?" + MANY);

    private static Stream<String> byHand(Path file) {
        List<String> lines = SourceTree.lines(file);
        return IntStream.range(0, lines.size())
                .filter(i -> BY_HAND.matcher(lines.get(i)).find())
                .mapToObj(i -> SourceTree.root().relativize(file) + ":" + (i + 1) + ": " + lines.get(i).strip());
    }

    @Test
    void countsAreFormattedByQuantity() {
        List<String> found = SourceTree.sources().stream()
                .filter(file -> MODULES.stream().anyMatch(
                        module -> SourceTree.root().relativize(file).startsWith(Path.of(module, "src", "main"))))
                .flatMap(QuantityTest::byHand)
                .toList();
        assertEquals(List.of(), found, "use dev.heddle.harness.support.text.Quantity in");
    }

    @Test
    void patternDetectsHandwrittenPlurals() {
        for (String line : List.of("done + \" executions, \"", "size() + \" more events\"", "\"%,d replays\"")) {
            assertTrue(BY_HAND.matcher(line).find(), line);
        }
    }
}
