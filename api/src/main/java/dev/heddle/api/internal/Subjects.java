package dev.heddle.api.internal;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The actors and answers that a property has looked for in one execution. A property that has found none of them has
 * held trivially, unless it is about their absence.
 */
final class Subjects {
    private final String property;
    private final Map<Subject, Boolean> seen = new HashMap<>();
    private boolean checksAbsence;

    /** @param noun {@code actor} or {@code answer} */
    record Subject(String noun, Class<?> type) {}

    Subjects(String property) {
        this.property = property;
    }

    /**
     * Records the result of a lookup, and returns the list for the property.
     *
     * @param absenceCounts true if asking whether the list is empty is a check
     */
    <T> List<T> found(Subject subject, List<T> found, boolean absenceCounts, Cluster cluster) {
        boolean any = !found.isEmpty();
        Boolean before = seen.get(subject);
        if (before == null || any && !before) {
            seen.put(subject, any);
            cluster.remark(new Remark(any ? Remark.Topic.SEEN : Remark.Topic.SOUGHT, property,
                    property + " never saw an " + subject.noun + " of the class "
                            + subject.type.getName().replaceAll(".*\\.", "").replace('$', '.')));
        }
        return any || !absenceCounts ? found : new Absent<>();
    }

    /** Returns false if the property has only looked for actors or answers that did not exist. */
    boolean wereFound() {
        return seen.isEmpty() || seen.containsValue(true) || checksAbsence;
    }

    /** An empty result, which notices if the property asks whether it is empty. */
    @SuppressWarnings("serial")
    private final class Absent<T> extends ArrayList<T> {
        @Override
        public boolean isEmpty() {
            checksAbsence = true;
            return super.isEmpty();
        }
    }
}
