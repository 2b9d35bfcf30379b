package dev.heddle.report.explanation;

import dev.heddle.harness.world.log.HeapInspector.Kind;
import dev.heddle.harness.world.log.HeapInspector.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value that a party holds at all bad moments and at no good one, or the other way round.
 *
 * @param good the values at the same path at the good moments
 * @param isSteady true if all good moments agree
 */
record StateDifference(String party, Value value, boolean isMissing, List<Value> good, boolean isSteady) {
    private static final int MAX_GOOD_VALUES = 3;

    /**
     * Compares the snapshots of one party with the good ones of its role.
     *
     * @param isInViolation returns true for a value that the violation mentions
     */
    static List<StateDifference> between(List<Snapshot> bad, List<Snapshot> good, Predicate<Value> isInViolation) {
        Snapshot last = bad.getLast();
        List<StateDifference> differences = new ArrayList<>();
        last.values().filter(value -> bad.stream().allMatch(moment -> moment.holds(value)))
                .filter(value -> good.stream().noneMatch(moment -> moment.holds(value)))
                .flatMap(value -> held(last.party(), value, good).stream())
                .filter(difference -> !difference.isCounter() || isInViolation.test(difference.value))
                .forEach(differences::add);
        good.stream().limit(1).flatMap(Snapshot::values)
                .filter(value -> value.kind() == Kind.RUNNING_ACTOR || isInViolation.test(value))
                .filter(value -> good.stream().allMatch(moment -> moment.holds(value)))
                .filter(value -> bad.stream().noneMatch(moment -> moment.holds(value) || moment.mayHide(value)))
                .filter(value -> last.values().anyMatch(other -> other.origin().variable().equals(variableOf(value))))
                .forEach(
                        value -> differences.add(new StateDifference(last.party(), value, true, List.of(value), true)));
        differences.removeIf(difference -> difference.variable().isEmpty());
        return differences;
    }

    private static Optional<StateDifference> held(String party, Value value, List<Snapshot> good) {
        List<Value> before = good.stream().flatMap(moment -> moment.at(value.path()).values().stream()).toList();
        boolean isSteady = good.stream().map(moment -> moment.at(value.path()).keySet()).distinct().count() == 1;
        StateDifference difference = new StateDifference(party, value, false, before, isSteady);
        boolean looksEqual = before.stream().anyMatch(other -> other.text().equals(value.text()));
        boolean isUnsure = value.key().equals(Value.MORE) || good.stream().anyMatch(moment -> moment.mayHide(value));
        boolean isComparable = !before.isEmpty() || difference.isSuspect();
        return isComparable && !looksEqual && !isIdOrTime(value) && !isUnsure
                ? Optional.of(difference)
                : Optional.empty();
    }

    /** Returns true for a number that differs between the good moments too. */
    private boolean isCounter() {
        return !isSteady && value.key().matches("-?\\d+( items?)?");
    }

    private static boolean isIdOrTime(Value value) {
        return value.key().matches("-?\\d{7,}");
    }

    private static String variableOf(Value value) {
        return value.origin().variable();
    }

    String variable() {
        return variableOf(value);
    }

    /** Returns true for a difference that is hardly ever harmless. */
    boolean isSuspect() {
        return isMissing || value.kind() == Kind.EXCEPTION || value.kind() == Kind.STOPPED_ACTOR;
    }

    /** Returns true for a difference that counts even if the failing requests do not read it themselves. */
    boolean isTelling() {
        return isSuspect() || (isSteady && value.origin().isOfApplication());
    }

    /** @param when names the good moments, as in {@code when a request succeeded} */
    String words(String when) {
        if (isMissing) {
            boolean isActor = value.kind() == Kind.RUNNING_ACTOR;
            return value.path() + " lacks " + (isActor ? "a reference to " + value.key() : value.text())
                    + ", which it had " + when;
        }
        boolean isElement = value.path().endsWith("[]");
        String path = isElement ? value.path().substring(0, value.path().length() - 2) : value.path();
        if (good.isEmpty()) {
            return path + " holds " + value.text() + ", which it did not " + when;
        }
        // A holder such as an AtomicBoolean has the same path as its contents.
        List<Value> alike = good.stream().filter(other -> other.kind() == value.kind()).toList();
        List<String> texts = (alike.isEmpty() ? good : alike).stream().map(Value::text).distinct().toList();
        Stream<String> more = texts.size() > MAX_GOOD_VALUES ? Stream.of("…") : Stream.empty();
        String alternatives =
                Stream.concat(texts.stream().limit(MAX_GOOD_VALUES), more).collect(Collectors.joining(" or "));
        return path + (isElement ? " holds " : " is ") + value.text() + (isElement ? ", but held " : ", but was ")
                + alternatives + " " + when;
    }
}
