package dev.heddle.extensions.trials.outcome;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The outcome of some requests at one moment, without masks.
 *
 * @param counts the number of times that each fact has been added to the {@link StartingState}; negative if removed
 */
public record Observation(Map<Fact, Integer> counts, KnownIds ids, ClockSpan span) {
    /**
     * @param old the ids in the starting state
     * @param created the keys of the records that have been stored since
     * @param supplied the numbers that the list of requests itself uses as ids
     */
    public record KnownIds(Set<String> old, Set<String> created, Set<String> supplied) {
        public static final KnownIds NONE = new KnownIds(Set.of(), Set.of(), Set.of());
    }

    /** Returns the text that replaces a value which the client has drawn, so that it is treated as a new id. */
    public static String markOfUniqueValue(int number) {
        return "<unique " + number + ">";
    }

    /** Returns the part of this observation that comes from some sources. */
    public Observation only(Predicate<FactSource> wanted) {
        Map<Fact, Integer> kept = new LinkedHashMap<>(counts);
        kept.keySet().removeIf(fact -> !wanted.test(fact.source()));
        return new Observation(kept, ids, span);
    }

    /** Returns this observation with each fact replaced. */
    public Observation map(UnaryOperator<Fact> change) {
        Map<Fact, Integer> changed = new LinkedHashMap<>();
        counts.forEach((fact, count) -> changed.merge(change.apply(fact), count, Integer::sum));
        return new Observation(changed, ids, span);
    }

    /** Returns an observation at the same moment that has only the given facts. */
    public Observation withOnly(List<Fact> facts) {
        return only(any -> false).plus(facts);
    }

    /** Returns this observation with further facts. */
    public Observation plus(List<Fact> facts) {
        Map<Fact, Integer> all = new LinkedHashMap<>(counts);
        facts.forEach(fact -> all.merge(fact, 1, Integer::sum));
        return new Observation(all, ids, span);
    }

    /** Returns the tables, requests and other whole sources that have a fact. */
    public SortedSet<FactSource> sources() {
        return counts.keySet().stream().map(fact -> fact.source().whole())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the number of added facts that have the same value in a field as an earlier one. */
    public int duplicatesIn(FieldPath path) {
        List<String> values = addedValuesIn(path);
        return values.size() - Set.copyOf(values).size();
    }

    /** Returns the value of a field in each added fact. */
    public List<String> addedValuesIn(FieldPath path) {
        return valuesIn(path, 1);
    }

    List<String> removedValuesIn(FieldPath path) {
        return valuesIn(path, -1);
    }

    private List<String> valuesIn(FieldPath path, int sign) {
        return counts.entrySet().stream()
                .flatMap(entry -> Collections.nCopies(Math.max(0, sign * entry.getValue()), entry.getKey()).stream())
                .filter(fact -> fact.source().equals(path.source()) && fact.fields().containsKey(path.field()))
                .map(fact -> fact.fields().get(path.field())).toList();
    }
}
