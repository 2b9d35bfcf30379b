package dev.heddle.harness.schedule;

import java.util.Map;

/** The events and header keys that stored schedules have under an earlier name. They are read, but never written. */
final class FormerWords {
    private static final Map<String, String> CURRENT = Map.of(
            "settle", "recovery-phase",
            "invariants", "properties",
            "skip-invariants", "skip-properties");

    private FormerWords() {}

    /** Returns the current name of an event or of a header key. */
    static String current(String word) {
        return CURRENT.getOrDefault(word, word);
    }
}
