package dev.heddle.extensions.trials.outcome;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The reader of one object in a document. That object becomes a fact, and so does each element of its lists. */
final class FactReader {
    /** The depth below which a document is compared as text. */
    private static final int MAX_DEPTH = 12;

    private static final Set<String> ATTRIBUTE_NAMES = Set.of("name", "key");
    private static final String ATTRIBUTE_VALUE = "value";

    private final FactSource source;
    private final Optional<Fact> parent;
    private final SortedMap<String, String> fields = new TreeMap<>();
    private final List<Element> elements = new ArrayList<>();

    private record Element(FactSource source, Object document) {}

    FactReader(FactSource source, Optional<Fact> parent) {
        this.source = source;
        this.parent = parent;
    }

    List<Fact> read(Object document, Set<String> generated) {
        add("", document);
        Optional<Fact> own = Optional.of(new Fact(source, fields, generated, parent)).filter(any -> !fields.isEmpty());
        // A read has only one reply, so its top level tells no elements apart.
        boolean isTopOfRead = source.kind() == FactSource.SourceKind.READ && source.part().isEmpty();
        Optional<Fact> owner = isTopOfRead ? Optional.empty() : own.or(() -> parent);
        List<Fact> facts = new ArrayList<>();
        elements.forEach(
                element -> facts.addAll(new FactReader(element.source, owner).read(element.document, Set.of())));
        own.ifPresent(facts::add);
        return facts;
    }

    private void add(String path, Object value) {
        if ((source.part() + path).chars().filter(c -> c == '.' || c == '[').count() > MAX_DEPTH) {
            fields.put(path, "\"" + value + "\"");
        } else if (value instanceof Map<?, ?> members && isKeyedByIds(members)) {
            members.forEach((key, member) -> addElement(path, entry(key, member)));
        } else if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> add(path.isEmpty() ? String.valueOf(name) : path + "." + name, member));
        } else if (value instanceof Collection<?> list) {
            attributesIn(list).ifPresentOrElse(
                    attributes -> add(path, attributes), () -> list.forEach(element -> addElement(path, element)));
        } else {
            fields.put(path, value instanceof String text ? '"' + text + '"' : String.valueOf(value));
        }
    }

    private void addElement(String path, Object document) {
        String prefix = source.part().isEmpty() || path.isEmpty() ? source.part() : source.part() + ".";
        elements.add(new Element(new FactSource(source.kind(), source.name(), prefix + path + "[]"), document));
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

    /**
     * Returns the map that a list of names with values stands for, if it is such a list. Otherwise, the mask for one
     * attribute would hide the values of all.
     */
    private static Optional<Map<String, Object>> attributesIn(Collection<?> list) {
        Map<String, Object> attributes = new TreeMap<>();
        for (Object element : list) {
            if (element instanceof Map<?, ?> members && members.size() == 2) {
                Map<String, Object> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                members.forEach((name, member) -> named.put(String.valueOf(name), member));
                ATTRIBUTE_NAMES.stream().map(named::get).filter(name -> named.containsKey(ATTRIBUTE_VALUE))
                        .filter(name -> name instanceof String text && text.matches("[A-Za-z_.-]+"))
                        .forEach(name -> attributes.put((String) name, named.get(ATTRIBUTE_VALUE)));
            }
        }
        return attributes.size() > 1 && attributes.size() == list.size() ? Optional.of(attributes) : Optional.empty();
    }
}
