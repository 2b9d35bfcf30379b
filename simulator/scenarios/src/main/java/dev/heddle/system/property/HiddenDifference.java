package dev.heddle.system.property;

import dev.heddle.harness.support.text.ClassFields;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.system.reflection.Internals;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The part in which the nodes' values differ, if they are not equal but have the same text. A replicated set, for
 * example, prints its elements but not their versions.
 *
 * @param path the keys and fields that lead to the values
 * @param byNode the value on each node
 */
public record HiddenDifference(String path, Map<String, Object> byNode) {
    private static final int MAX_DEPTH = 6;

    /** Returns a description of the first part whose texts differ, or empty if the values show their own difference. */
    public Optional<Clause> describe() {
        if (!isUnequal() || !looksEqual()) {
            return Optional.empty();
        }
        HiddenDifference inner = this;
        for (int depth = 0; depth < MAX_DEPTH && inner.looksEqual(); depth++) {
            inner = inner.parts().filter(HiddenDifference::isUnequal).findFirst().orElse(inner);
        }
        Clause common = Clause.of("%s is %s on all nodes", path, ObjectText.of(first()));
        if (inner.looksEqual()) {
            return Optional.of(Clause.of("%s, but the copies are not equal", common));
        }
        List<Clause> values = inner.byNode.entrySet().stream()
                .map(one -> Clause.of("%s on %s", ObjectText.of(one.getValue()), one.getKey())).toList();
        return Optional.of(Clause.of("%s, but %s is %s", common, inner.path, Clause.join("; ", values)));
    }

    private Object first() {
        return byNode.values().iterator().next();
    }

    private boolean isUnequal() {
        return byNode.values().stream().distinct().count() > 1;
    }

    private boolean looksEqual() {
        return byNode.values().stream().map(ObjectText::of).distinct().count() == 1;
    }

    private Stream<HiddenDifference> parts() {
        if (byNode.values().stream().anyMatch(value -> value == null || value.getClass() != first().getClass())) {
            return Stream.empty();
        }
        if (first() instanceof Map<?, ?> map) {
            return map.keySet().stream().map(key -> part("[" + key + "]", value -> ((Map<?, ?>) value).get(key)));
        }
        if (first().getClass().getModule().isNamed()) {
            return Stream.empty();
        }
        return ClassFields.of(first().getClass()).stream()
                .filter(field -> !field.getDeclaringClass().getModule().isNamed())
                .map(field -> part("." + field.getName(), value -> Internals.read(value, field)));
    }

    private HiddenDifference part(String suffix, UnaryOperator<Object> reader) {
        Map<String, Object> parts = new LinkedHashMap<>();
        byNode.forEach((node, value) -> parts.put(node, reader.apply(value)));
        return new HiddenDifference(path + suffix, parts);
    }
}
