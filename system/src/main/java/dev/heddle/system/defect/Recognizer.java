package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The test for one known defect. It looks for the mechanism, and never for a symptom that has other causes too. */
interface Recognizer {
    KnownDefect defect();

    /** Returns true if the defect has done harm that may explain a violation at the end of the history. */
    boolean hasOccurred(ClusterHistory history);
}
