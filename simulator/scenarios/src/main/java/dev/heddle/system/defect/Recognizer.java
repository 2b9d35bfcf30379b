package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.stream.Stream;

/** The test for one known defect. It looks for the mechanism, and never for a symptom that has other causes too. */
interface Recognizer {
    KnownDefect defect();

    /** Returns true if the defect has done harm that may explain a violation at the end of the history. */
    default boolean hasOccurred(ClusterHistory history) {
        return strays(history).findAny().isPresent();
    }

    /**
     * Returns the members whose singletons and entities the defect lets other members start too. Its effect lasts for
     * as long as they run.
     */
    default Stream<MemberHistory> strays(ClusterHistory history) {
        return Stream.empty();
    }
}
