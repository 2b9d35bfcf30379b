package dev.heddle.harness.search.ledger;

import java.util.Comparator;
import java.util.List;

/**
 * The facts by which a search tells failures apart. Different bugs of a cluster often violate a property in the same
 * way, so the faults count too, unless the violation itself names its cause.
 *
 * @param faults the sorted families of the faults in the schedule
 * @param after the signatures of the violations that the execution has gone past
 */
public record FailureKind(Symptom symptom, List<String> faults, List<String> after) implements Comparable<FailureKind> {
    private static final Comparator<FailureKind> ORDER = Comparator.comparing(FailureKind::signature)
            .thenComparing(FailureKind::faults, FailureKind::compare)
            .thenComparing(FailureKind::after, FailureKind::compare);

    /**
     * The way in which an execution fails.
     *
     * @param signature the signature of the violation, or the message of any other failure
     * @param name the signature without the details in which the failures of one bug may differ
     * @param namesCause true if all failures with this name are taken to be one bug, whatever their faults
     */
    public record Symptom(String signature, String name, boolean namesCause) {}

    public FailureKind {
        faults = List.copyOf(faults);
        after = List.copyOf(after);
    }

    /** Returns the kind of all failures that are identified by a string. */
    public static FailureKind named(String cause) {
        return new FailureKind(new Symptom(cause, cause, true), List.of(), List.of());
    }

    public String signature() {
        return symptom.signature;
    }

    /** Returns true if the execution has gone past another violation to reach this one. */
    public boolean isFollowUp() {
        return !after.isEmpty();
    }

    public FailureKind withFaults(List<String> families) {
        return new FailureKind(symptom, families, after);
    }

    /**
     * Returns true if the bug behind this kind of failure is enough to explain the other kind: the other has the same
     * symptom, and at least the same faults. This relation is transitive.
     */
    public boolean covers(FailureKind other) {
        if (!symptom.name.equals(other.symptom.name)) {
            return false;
        }
        if (isFollowUp() != other.isFollowUp()) {
            // Any violation may be a consequence of the one before it, so one that stands alone is worth more.
            return other.isFollowUp();
        }
        return symptom.namesCause || other.faults.containsAll(faults);
    }

    @Override
    public int compareTo(FailureKind other) {
        return ORDER.compare(this, other);
    }

    private static int compare(List<String> some, List<String> others) {
        for (int i = 0; i < Math.min(some.size(), others.size()); i++) {
            int order = some.get(i).compareTo(others.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(some.size(), others.size());
    }

    /** Returns a line such as {@code linearizability with crash, isolation}. */
    @Override
    public String toString() {
        return signature() + list(" with ", faults) + list(" after ", after);
    }

    private static String list(String prefix, List<String> items) {
        return items.isEmpty() ? "" : prefix + String.join(", ", items);
    }
}
