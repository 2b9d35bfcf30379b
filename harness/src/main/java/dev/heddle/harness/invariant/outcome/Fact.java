package dev.heddle.harness.invariant.outcome;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * One record of an outcome: a row, an event, a call, or an object in a reply.
 *
 * @param fields the values by their paths, written as in JSON: a string has quotes, and a number has none
 * @param generated the fields whose values the store assigns, such as serial columns
 */
public record Fact(FactSource source, SortedMap<String, String> fields, Set<String> generated) {
    static final String NULL = "null";

    /** The depth below which a document is cut off. Objects in memory may refer to each other. */
    private static final int MAX_DEPTH = 12;

    public Fact {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        generated = Set.copyOf(generated);
    }

    /**
     * Returns the facts of a document. Each element of a list is a fact of its own, so the order of lists is ignored.
     *
     * @param document maps, lists, strings, numbers, booleans and nulls
     */
    public static List<Fact> ofDocument(FactSource source, Object document, Set<String> generated) {
        List<Fact> facts = new ArrayList<>();
        addFact(source, document, generated, facts);
        return facts;
    }

    public static List<Fact> ofDocument(FactSource source, Object document) {
        return ofDocument(source, document, Set.of());
    }

    private static void addFact(FactSource source, Object document, Set<String> generated, List<Fact> facts) {
        SortedMap<String, String> fields = new TreeMap<>();
        addFields(new Position(source, ""), document, fields, facts);
        if (!fields.isEmpty()) {
            facts.add(new Fact(source, fields, generated));
        }
    }

    /** A path within the fact that is being read. */
    private record Position(FactSource source, String path) {
        Position below(String member) {
            return new Position(source, path.isEmpty() ? member : path + "." + member);
        }

        FactSource ofElements() {
            String prefix = source.part().isEmpty() || path.isEmpty() ? source.part() : source.part() + ".";
            return new FactSource(source.kind(), source.name(), prefix + path + "[]");
        }

        boolean isTooDeep() {
            return (source.part() + path).chars().filter(c -> c == '.' || c == '[').count() > MAX_DEPTH;
        }
    }

    private static void addFields(Position at, Object value, Map<String, String> fields, List<Fact> facts) {
        if (at.isTooDeep()) {
            return;
        }
        if (value instanceof Map<?, ?> members && isKeyedByIds(members)) {
            members.forEach((key, member) -> addFact(at.ofElements(), entry(key, member), Set.of(), facts));
        } else if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> addFields(at.below(String.valueOf(name)), member, fields, facts));
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> addFact(at.ofElements(), element, Set.of(), facts));
        } else {
            fields.put(at.path, value instanceof String text ? '"' + text + '"' : String.valueOf(value));
        }
    }

    /** Returns true for a map whose keys are data. As names of fields, they could not be masked. */
    private static boolean isKeyedByIds(Map<?, ?> members) {
        return members.keySet().stream().map(String::valueOf).anyMatch(IdsAndTimes::isIdOrTime);
    }

    private static Map<String, Object> entry(Object key, Object value) {
        Map<String, Object> entry = new TreeMap<>();
        entry.put("id", key);
        entry.put("value", value);
        return entry;
    }

    /** Returns this fact with other values. The function receives the name and the value of each field. */
    public Fact mapValues(BinaryOperator<String> change) {
        SortedMap<String, String> changed = new TreeMap<>();
        fields.forEach((name, value) -> changed.put(name, change.apply(name, value)));
        return new Fact(source, changed, generated);
    }
}
