package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HiddenDifferenceTest {
    /** A value that prints its contents, but not its version. */
    private static final class Versioned {
        private final String contents;
        private final int version;

        Versioned(String contents, int version) {
            this.contents = contents;
            this.version = version;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Versioned that && contents.equals(that.contents) && version == that.version;
        }

        @Override
        public int hashCode() {
            return version;
        }

        @Override
        public String toString() {
            return contents;
        }
    }

    private static Optional<String> describe(Object first, Object second) {
        return new HiddenDifference("data", new TreeMap<>(Map.of("n1", first, "n2", second))).describe()
                .map(Clause::words);
    }

    @Test
    void namesTheFieldInWhichValuesWithOneTextDiffer() {
        assertEquals(Optional.of("data is red on all nodes, but data.version is 1 on n1; 2 on n2"),
                describe(new Versioned("red", 1), new Versioned("red", 2)));
    }

    @Test
    void valuesWithDifferentTextsSpeakForThemselves() {
        assertEquals(Optional.empty(), describe(new Versioned("red", 1), new Versioned("blue", 1)));
    }
}
