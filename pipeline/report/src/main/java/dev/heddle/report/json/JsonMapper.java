package dev.heddle.report.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import dev.heddle.harness.support.text.Numerals;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mapping between JSON and plain data: records, sealed interfaces of records, optionals, lists, sets, maps, enums,
 * paths, strings, numbers and booleans.
 *
 * <p>The output is ASCII without {@code <}, so that it can be embedded in an HTML page. The input never names a class:
 * only the declared types of a record's components, and the records that these types permit, are instantiated.
 *
 * @param directory the directory that paths are relative to, or null to keep paths as they are
 * @param mayBeNull returns true for the components that may be read as null, by names such as {@code Frame.file}
 */
public record JsonMapper(Path directory, Predicate<String> mayBeNull) {
    /** The mapper that keeps paths as they are. */
    public static final JsonMapper DEFAULT = new JsonMapper(null);

    /** The member that says which record of a sealed interface an object is. */
    private static final String VARIANT = "@type";

    /** The characters to escape. */
    private static final Pattern UNSAFE = Pattern.compile("<|[^ -~]");
    private static final Gson GSON = new GsonBuilder().setStrictness(Strictness.STRICT).serializeNulls()
            .disableHtmlEscaping().setObjectToNumberStrategy(reader -> Numerals.parse(reader.nextString())).create();

    /** Thrown if a member cannot be read. Its path leads from the outermost record to that member. */
    private static final class BadMember extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private final String path;

        BadMember(String name, RuntimeException cause) {
            super(cause);
            path = cause instanceof BadMember inner ? name + "." + inner.path : name;
        }

        @Override
        public String getMessage() {
            return "missing or invalid member " + path;
        }
    }

    /** Creates a mapper that reads null for any component. */
    public JsonMapper(Path directory) {
        this(directory, component -> true);
    }

    /**
     * Returns a value as JSON. Infinite numbers and NaN become null, paths have forward slashes, and values of other
     * types become strings. A map whose keys are records becomes a list of pairs.
     */
    public String write(Object value) {
        return UNSAFE.matcher(GSON.toJson(toTree(value))).replaceAll(match -> escaped(match.group()));
    }

    /** Returns the escape sequence of a code point, quoted for use as a replacement. */
    private static String escaped(String text) {
        StringBuilder escapes = new StringBuilder();
        for (char c : Character.toChars(text.codePointAt(0))) {
            escapes.append(String.format("\\\\u%04x", (int) c));
        }
        return escapes.toString();
    }

    private Object toTree(Object value) {
        if (value instanceof Json object) {
            return toTree(object.members());
        } else if (value instanceof Optional<?> optional) {
            return toTree(optional.orElse(null));
        } else if (value instanceof Record record) {
            return toTree(components(record));
        } else if (value instanceof Map<?, ?> map && map.keySet().stream().anyMatch(Record.class::isInstance)) {
            return toTree(map.entrySet().stream().map(entry -> List.of(entry.getKey(), entry.getValue())).toList());
        } else if (value instanceof Map<?, ?> map) {
            Map<String, Object> members = new LinkedHashMap<>();
            map.forEach((key, member) -> members.put(key.toString(), toTree(member)));
            return members;
        } else if (value instanceof Set<?> set) {
            // The iteration order of a set may differ between JVMs.
            return toTree(set.stream().sorted(Comparator.comparing(Object::toString)).toList());
        } else if (value instanceof Collection<?> elements) {
            return elements.stream().map(this::toTree).toList();
        } else if (value instanceof Path path) {
            Path shown = directory == null ? path : directory.toAbsolutePath().relativize(path.toAbsolutePath());
            return shown.toString().replace(File.separatorChar, '/');
        } else if (value instanceof Number number && !Double.isFinite(number.doubleValue())) {
            return null;
        }
        return value == null || value instanceof Number || value instanceof Boolean ? value : value.toString();
    }

    private static Map<String, Object> components(Record record) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (Stream.of(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
            values.put(VARIANT, record.getClass().getSimpleName());
        }
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                values.put(component.getName(), accessor.invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return values;
    }

    /**
     * Parses a JSON object into maps, lists, strings, numbers and booleans.
     *
     * @throws IllegalArgumentException if the text is not a JSON object
     */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> parse(String text) {
        JsonReader reader = GSON.newJsonReader(new StringReader(text));
        try {
            Object value = GSON.fromJson(reader, Object.class);
            if (value instanceof Map<?, ?> members && reader.peek() == JsonToken.END_DOCUMENT) {
                return (Map<String, Object>) members;
            }
            throw new IllegalArgumentException("not a JSON object");
        } catch (JsonParseException | IOException e) {
            // The reader reveals its line and column only in its description.
            String position = reader.toString().substring(JsonReader.class.getSimpleName().length());
            throw new IllegalArgumentException("malformed JSON" + position, e);
        }
    }

    /**
     * Converts a {@linkplain #parse parsed} object to a record. Maps become sorted maps.
     *
     * @throws IllegalArgumentException if a member is missing or has the wrong type, or if a constructor rejects it
     */
    public <T extends Record> T convert(Object parsed, Class<T> type) {
        try {
            return type.cast(toRecord((Map<?, ?>) parsed, type));
        } catch (BadMember e) {
            throw e;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException("cannot convert the JSON to a " + type.getSimpleName(), e);
        }
    }

    private Object toRecord(Map<?, ?> members, Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            try {
                values[i] = toComponent(members, components[i]);
            } catch (RuntimeException e) {
                throw new BadMember(components[i].getName(), e);
            }
        }
        Constructor<?> canonical = type.getDeclaredConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        canonical.setAccessible(true);
        return canonical.newInstance(values);
    }

    private Object toComponent(Map<?, ?> members, RecordComponent component) {
        String name = component.getName();
        Object value = members.get(name);
        // Files that were stored before an optional component was added lack it.
        if (value != null || component.getType() == Optional.class) {
            return fromTree(value, component.getGenericType());
        }
        String qualified = component.getDeclaringRecord().getSimpleName() + "." + name;
        if (!members.containsKey(name) || !mayBeNull.test(qualified)) {
            throw new IllegalArgumentException("missing member " + name);
        }
        return fromTree(null, component.getGenericType());
    }

    /** Converts an element of a collection, or a key or value of a map. */
    private Object toElement(Object value, Type declared) {
        return fromTree(Objects.requireNonNull(value), declared);
    }

    private Object fromTree(Object value, Type declared) {
        if (declared instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == Optional.class) {
                return Optional.ofNullable(value).map(present -> fromTree(present, arguments[0]));
            } else if (arguments.length == 2) {
                return toMap(value, arguments[0], arguments[1]);
            }
            List<Object> elements = ((List<?>) value).stream().map(one -> toElement(one, arguments[0])).toList();
            return generic.getRawType() == Set.class ? Set.copyOf(elements) : elements;
        }
        Class<?> type = (Class<?>) declared;
        if (value == null) {
            return null;
        } else if (type.isRecord()) {
            return convert(value, type.asSubclass(Record.class));
        } else if (type.isInterface() && type.isSealed()) {
            Object variant = ((Map<?, ?>) value).get(VARIANT);
            return fromTree(value, Stream.of(type.getPermittedSubclasses())
                    .filter(permitted -> permitted.getSimpleName().equals(variant)).findAny().orElseThrow());
        } else if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).filter(one -> one.toString().equals(value)).findAny()
                    .orElseThrow();
        }
        // Numbers are parsed from strings, because object keys are always strings.
        return switch (type.getSimpleName()) {
            case "int", "Integer" -> Integer.valueOf(value.toString());
            case "long", "Long" -> Long.valueOf(value.toString());
            case "double", "Double" -> Double.valueOf(value.toString());
            case "boolean" -> (Boolean) value;
            case "Path" -> directory == null ? Path.of((String) value) : directory.resolve((String) value).normalize();
            default -> type.cast(value);
        };
    }

    private SortedMap<Object, Object> toMap(Object value, Type keys, Type values) {
        SortedMap<Object, Object> map = new TreeMap<>();
        if (value instanceof List<?> pairs) {
            pairs.stream().map(pair -> (List<?>) pair)
                    .forEach(pair -> map.put(toElement(pair.get(0), keys), toElement(pair.get(1), values)));
        } else {
            ((Map<?, ?>) value).forEach((key, member) -> map.put(toElement(key, keys), toElement(member, values)));
        }
        return map;
    }

    /**
     * Reads a record from JSON.
     *
     * @throws IllegalArgumentException if the text is not valid JSON for this record type
     */
    public <T extends Record> T read(String text, Class<T> type) {
        return convert(parse(text), type);
    }
}
