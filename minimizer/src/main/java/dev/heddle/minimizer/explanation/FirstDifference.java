package dev.heddle.minimizer.explanation;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The first step that differs between runs of a schedule with and without a seeded bug.
 *
 * @param event the number of the event, from 1
 * @param happening the event in words
 * @param defect the name of the bug
 * @param absent true if the event does not happen without the bug; then there is nothing to compare
 * @param with the effects of the step, in words
 * @param without its effects without the bug, in words
 * @param right the fields of the step's node in the execution without the bug
 */
public record FirstDifference(
        int event,
        String happening,
        String defect,
        boolean absent,
        String with,
        String without,
        Map<String, String> right) {
    public FirstDifference {
        right = Collections.unmodifiableMap(new LinkedHashMap<>(right));
    }
}
