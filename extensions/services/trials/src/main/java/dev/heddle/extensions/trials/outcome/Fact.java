package dev.heddle.extensions.trials.outcome;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One record of an outcome: a row, an event, a call, or an object in a reply.
 *
 * @param fields the values by their paths, written as in JSON: a string has quotes, and a number has none
 * @param generated the fields whose values the store assigns, such as serial columns
 * @param parent the record that has this one in one of its lists
 */
public record Fact(FactSource source, SortedMap<String, String> fields, Set<String> generated, Optional<Fact> parent) {
    static final String NULL = "null";

    public Fact {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        generated = Set.copyOf(generated);
    }

    /** Returns a fact without a parent and without generated fields. */
    static Fact of(FactSource source, SortedMap<String, String> fields) {
        return new Fact(source, fields, Set.of(), Optional.empty());
    }

    /**
     * Returns the facts of a document. Each element of a list is a fact of its own, so the order of lists is ignored.
     *
     * @param document maps, lists, strings, numbers, booleans and nulls
     */
    public static List<Fact> ofDocument(FactSource source, Object document, Set<String> generated) {
        return new FactReader(source, Optional.empty()).read(document, generated);
    }

    public static List<Fact> ofDocument(FactSource source, Object document) {
        return ofDocument(source, document, Set.of());
    }

    /** Returns this fact with other values, also in its parent. The function receives each value. */
    public Fact mapValues(UnaryOperator<String> change) {
        SortedMap<String, String> changed = new TreeMap<>();
        fields.forEach((name, value) -> changed.put(name, change.apply(value)));
        return new Fact(source, changed, generated, parent.map(owner -> owner.mapValues(change)));
    }

    /** Returns this fact without some fields, also in its parent. */
    public Fact without(Predicate<FieldPath> ignored) {
        SortedMap<String, String> kept = new TreeMap<>(fields);
        kept.keySet().removeIf(field -> ignored.test(pathOf(field)));
        return new Fact(source, kept, generated, parent.map(owner -> owner.without(ignored)));
    }

    FieldPath pathOf(String field) {
        return new FieldPath(source, field);
    }
}
