package dev.heddle.runner.stored;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object in a parsed JSON file, which a migration changes in place. Its methods throw an {@link
 * IllegalArgumentException} if a member that they need is missing or has another type.
 */
record ParsedObject(Map<String, Object> members) {

    /** Returns the objects at a path of names that are separated by dots. Enters all lists, and skips absent parts. */
    List<ParsedObject> all(String path) {
        Stream<ParsedObject> found = Stream.of(this);
        for (String name : path.split("\\.", -1)) {
            found = found.flatMap(object -> objectsIn(object.members.get(name)));
        }
        return found.toList();
    }

    /** Returns a value if it is an object, and the objects in it if it is a list. */
    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static Stream<ParsedObject> objectsIn(@Nullable Object value) {
        if (value instanceof List<?> elements) {
            return elements.stream().flatMap(ParsedObject::objectsIn);
        }
        return value instanceof Map<?, ?> map ? Stream.of(new ParsedObject((Map<String, Object>) map)) : Stream.empty();
    }

    /** Returns the only object at a {@linkplain #all path}. */
    ParsedObject object(String path) {
        List<ParsedObject> found = all(path);
        if (found.size() != 1) {
            throw new IllegalArgumentException("missing or invalid member " + path);
        }
        return found.getFirst();
    }

    boolean has(String name) {
        return members.get(name) != null;
    }

    <T> T get(String name, Class<T> type) {
        Object value = members.get(name);
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("missing or invalid member " + name);
        }
        return type.cast(value);
    }

    String string(String name) {
        return get(name, String.class);
    }

    long number(String name) {
        return get(name, Number.class).longValue();
    }

    List<?> list(String name) {
        return get(name, List.class);
    }

    void put(String name, Object value) {
        members.put(name, value);
    }

    /** Appends an element to a list. */
    void add(String name, Object element) {
        List<Object> longer = new ArrayList<>(list(name));
        longer.add(element);
        put(name, longer);
    }

    /** Removes the elements of a list that are matching objects, or pairs with a matching key. */
    void removeIf(String name, Predicate<ParsedObject> matches) {
        if (members.get(name) instanceof List<?> elements) {
            put(name, elements.stream().filter(element -> objectsIn(element).noneMatch(matches)).toList());
        }
    }
}
