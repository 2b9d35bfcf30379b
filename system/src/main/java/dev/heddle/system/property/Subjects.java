package dev.heddle.system.property;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Remark;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The actors and replies that a property has looked for in one execution. A property that finds none of them holds
 * trivially, unless it is about their absence.
 */
final class Subjects {
    private final String property;
    private final Map<Subject, Boolean> seen = new HashMap<>();
    /** The subjects whose empty list the property has tested with {@code isEmpty}. */
    private final Set<Subject> tested = new HashSet<>();
    /** The subjects for which the emptiness test only guards a check of the list's contents. */
    private final Set<Subject> guarded = new HashSet<>();
    private boolean pretending;

    /** @param noun {@code an actor} or {@code a reply} */
    record Subject(String noun, Class<?> type) {}

    Subjects(String property) {
        this.property = property;
    }

    /**
     * Records the result of a lookup, and returns the list for the property.
     *
     * @param absenceCounts true if asking whether the list is empty counts as a check
     */
    <T> List<T> found(Subject subject, List<T> found, boolean absenceCounts, Cluster cluster) {
        boolean any = !found.isEmpty();
        if (pretending) {
            return tested.contains(subject) ? new Pretended<>(subject) : found;
        }
        Boolean before = seen.get(subject);
        if (before == null || any && !before) {
            seen.put(subject, any);
            cluster.remark(new Remark(any ? Remark.Topic.SEEN : Remark.Topic.SOUGHT, property,
                    property + " never observed " + subject.noun + " of type "
                            + subject.type.getName().replaceAll(".*\\.", "").replace('$', '.')));
        }
        return any || !absenceCounts ? found : new Absent<>(subject);
    }

    /** Returns false if the property looked only for actors or replies that did not exist. */
    boolean wereFound() {
        return seen.isEmpty() || seen.containsValue(true) || checksAbsence();
    }

    private boolean checksAbsence() {
        return !guarded.containsAll(tested);
    }

    /**
     * Distinguishes an assertion of absence from a guard, as in {@code list.isEmpty() || list.get(0).isSound()}.
     * Evaluates the property as if its empty lists were non-empty: only a guarded check goes on to read them.
     *
     * @param evaluation must not change the property's monitor state
     */
    void detectGuard(Runnable evaluation) {
        if (checksAbsence() && !seen.containsValue(true)) {
            pretending = true;
            try {
                evaluation.run();
            } catch (RuntimeException | AssertionError ignored) {
                // The result for a hypothetical state is meaningless.
            } finally {
                pretending = false;
            }
        }
    }

    /** A result that pretends to have elements, and detects whether the property reads them. */
    private final class Pretended<T> extends AbstractList<T> {
        private final Subject subject;

        Pretended(Subject subject) {
            this.subject = subject;
        }

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public int size() {
            guarded.add(subject);
            return 0;
        }

        @Override
        public T get(int index) {
            guarded.add(subject);
            throw new IndexOutOfBoundsException(index);
        }

        /** Lets a property print the list that violates it. */
        @Override
        public String toString() {
            return "[…]";
        }
    }

    /** An empty result that detects whether the property tests it for emptiness. */
    @SuppressWarnings("serial")
    private final class Absent<T> extends ArrayList<T> {
        private final Subject subject;

        Absent(Subject subject) {
            this.subject = subject;
        }

        @Override
        public boolean isEmpty() {
            tested.add(subject);
            return super.isEmpty();
        }
    }
}
