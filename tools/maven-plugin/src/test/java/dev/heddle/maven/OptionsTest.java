package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Unset parameters are omitted from the command line. */
class OptionsTest {
    @Test
    void unsetParametersAreOmitted() {
        assertEquals(List.of("fuzz", "S", "--seed", "1", "--bug", "a", "--bug", "b", "--lenient"),
                new Options("fuzz", "S").put("--seed", 1).put("--time", null).put("--faults", " ")
                        .putAll("--bug", List.of("a", " b ")).putAll("--invariant", null)
                        .add(List.of("--lenient")).list());
    }
}
