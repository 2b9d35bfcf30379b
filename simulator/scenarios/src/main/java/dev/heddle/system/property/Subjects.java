package dev.heddle.system.property;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Remark;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The actors and replies that a property has looked for in one execution. A property that finds none of them holds
 * trivially, unless it is about their absence.
 */
final class Subjects {
    private final String property;
    private final Set<Subject> sought = new HashSet<>();

    /** The sought subjects that have existed at some time. */
    private final Set<Subject> seen = new HashSet<>();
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

    /** Records the result of a lookup, and returns the list for the property. */
    <T> List<T> found(Subject subject, List<T> found, Cluster cluster) {
        boolean exists = !found.isEmpty();
        if (pretending) {
            return tested.contains(subject) ? new Pretended<>(subject) : found;
        }
        boolean isFirstLookup = !sought.contains(subject);
        boolean isFirstSighting = exists && !seen.contains(subject);
        if (isFirstLookup || isFirstSighting) {
            record(subject, exists, cluster);
        }
        return exists ? found : new Absent<>(subject);
    }

    private void record(Subject subject, boolean exists, Cluster cluster) {
        sought.add(subject);
        if (exists) {
            seen.add(subject);
        }
        // Both topics have the same text, so that one sighting in any execution cancels the warning.
        String type = subject.type.getName().replaceAll(".*\\.", "").replace('$', '.');
        cluster.remark(new Remark(exists ? Remark.Topic.SEEN : Remark.Topic.SOUGHT, property,
                property + " never observed " + subject.noun + " of type " + type));
    }

    /** Returns false if the property looked only for actors or replies that did not exist. */
    boolean wereFound() {
        return sought.isEmpty() || !seen.isEmpty() || checksAbsence();
    }

    private boolean checksAbsence() {
        assert tested.containsAll(guarded) : "only an emptiness test can be a guard";
        return !guarded.containsAll(tested);
    }

    /**
     * Distinguishes an assertion of absence from a guard, as in {@code list.isEmpty() || list.get(0).isSound()}.
     * Evaluates the property as if its empty lists were non-empty: only a guarded check goes on to read them.
     *
     * @param evaluation must not change the property's monitor state
     */
    void detectGuard(Runnable evaluation) {
        if (checksAbsence() && seen.isEmpty()) {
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
