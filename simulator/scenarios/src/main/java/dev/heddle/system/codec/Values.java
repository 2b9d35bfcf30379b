package dev.heddle.system.codec;

import dev.heddle.system.reflection.Scala;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** JDK and Scala value types: numbers, times and collections. */
final class Values {
    static final String PRODUCT = "scala.Product";
    static final String ITERABLE = "scala.collection.Iterable";
    static final String MAP = "scala.collection.Map";
    static final String SET = "scala.collection.Set";

    private static final String IMMUTABLE = "scala.collection.immutable.";
    private static final String DURATION = "scala.concurrent.duration.FiniteDuration";
    private static final Pattern NUMBER = Pattern.compile("-?(\\d+L?|(\\d+\\.\\d+(E-?\\d+)?|Infinity)f?)|NaNf?");
    /** Classes whose {@code toString} can be read back, each with its factory. */
    private static final Map<Class<?>, Function<String, Object>> FACTORIES = new LinkedHashMap<>();
    /** The classes to create for declared interfaces. The first class that implements the interface is used. */
    private static final List<Class<?>> COLLECTIONS = List.of(ArrayList.class, LinkedHashSet.class, TreeSet.class,
            ArrayDeque.class, LinkedHashMap.class, TreeMap.class);
    /** The types whose names are written for collections. The first matching type is used. */
    static final List<Class<?>> NAMED = List.of(Map.class, Set.class, List.class, Collection.class);

    static {
        FACTORIES.put(Boolean.class, Values::parseBoolean);
        FACTORIES.put(Character.class, text -> text.length() == 1 ? text.charAt(0) : null);
        FACTORIES.put(Byte.class, Byte::valueOf);
        FACTORIES.put(Short.class, Short::valueOf);
        FACTORIES.put(Integer.class, Integer::valueOf);
        FACTORIES.put(Long.class, Long::valueOf);
        FACTORIES.put(Float.class, Float::valueOf);
        FACTORIES.put(Double.class, Double::valueOf);
        FACTORIES.put(BigDecimal.class, BigDecimal::new);
        FACTORIES.put(BigInteger.class, BigInteger::new);
        FACTORIES.put(UUID.class, UUID::fromString);
        FACTORIES.put(Duration.class, Duration::parse);
        FACTORIES.put(Instant.class, Instant::parse);
        FACTORIES.put(LocalDate.class, LocalDate::parse);
        FACTORIES.put(LocalTime.class, LocalTime::parse);
        FACTORIES.put(LocalDateTime.class, LocalDateTime::parse);
        FACTORIES.put(OffsetDateTime.class, OffsetDateTime::parse);
        FACTORIES.put(ZonedDateTime.class, ZonedDateTime::parse);
        FACTORIES.put(YearMonth.class, YearMonth::parse);
        FACTORIES.put(Period.class, Period::parse);
        FACTORIES.put(URI.class, URI::create);
        FACTORIES.put(Currency.class, Currency::getInstance);
    }

    private Values() {}

    /** Returns the classes that have simple names in commands. */
    static List<Class<?>> classes(ClassLoader loader) {
        List<Class<?>> classes = new ArrayList<>(FACTORIES.keySet());
        classes.add(Optional.class);
        Stream.of(DURATION, "scala.Some", "scala.None$", "scala.util.Left", "scala.util.Right", "scala.Tuple2",
                "scala.Tuple3", IMMUTABLE + "Vector", IMMUTABLE + "Seq", IMMUTABLE + "List", IMMUTABLE + "Set",
                IMMUTABLE + "Map")
                .map(name -> ClassNames.load(name, loader)).filter(Objects::nonNull).forEach(classes::add);
        return classes;
    }

    static boolean hasFactory(Class<?> type) {
        return FACTORIES.containsKey(type) || type.getName().equals(DURATION);
    }

    /** Returns a value of the class. If the text is none, returns null or throws a {@link RuntimeException}. */
    static Object parse(Class<?> type, String text) {
        return FACTORIES.containsKey(type)
                ? FACTORIES.get(type).apply(text)
                : Scala.call(Scala.companion(type.getSuperclass()), "apply", String.class, text);
    }

    /** Returns the text of a value whose class is evident without a declaration, as in {@code 5L}, or null. */
    static String literal(Object value) {
        if (value instanceof Integer || value instanceof Double || value instanceof Boolean) {
            return value.toString();
        }
        if (value instanceof Long) {
            return value + "L";
        }
        return value instanceof Float ? value + "f" : null;
    }

    /** Returns the value of a string written by {@link #literal}, or null for other strings. */
    static Object parseLiteral(String text) {
        if (!NUMBER.matcher(text).matches()) {
            return parseBoolean(text);
        }
        try {
            return parseNumber(text);
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    /** Returns null for any other text than {@code true} and {@code false}. */
    private static Boolean parseBoolean(String text) {
        return switch (text) {
            case "true" -> Boolean.TRUE;
            case "false" -> Boolean.FALSE;
            default -> null;
        };
    }

    private static Object parseNumber(String text) {
        char last = text.charAt(text.length() - 1);
        if (last == 'L') {
            return Long.valueOf(text.substring(0, text.length() - 1));
        }
        if (last == 'f') {
            return Float.valueOf(text);
        }
        if (text.indexOf('.') < 0 && Character.isDigit(last)) {
            return Integer.valueOf(text);
        }
        return Double.valueOf(text);
    }

    static boolean isCollection(Class<?> type) {
        return type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                || type == Iterable.class || Scala.isA(type, ITERABLE);
    }

    /** Returns the elements of a collection or an array, or the entries of a map; null for other objects. */
    static List<Object> elements(Object value) {
        List<Object> elements = new ArrayList<>();
        if (value instanceof Collection<?> collection) {
            elements.addAll(collection);
        } else if (value instanceof Map<?, ?> map) {
            elements.addAll(map.entrySet());
        } else if (Scala.isA(value.getClass(), MAP)) {
            Scala.elements(value).forEach(
                    pair -> elements.add(new SimpleEntry<>(Scala.call(pair, "_1"), Scala.call(pair, "_2"))));
        } else if (Scala.isA(value.getClass(), ITERABLE)) {
            elements.addAll(Scala.elements(value));
        } else if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) {
                elements.add(Array.get(value, i));
            }
        } else {
            return null;
        }
        return elements;
    }

    /** Returns a collection or an array of a declared class. The inverse of {@link #elements}. */
    @SuppressWarnings("unchecked")
    static Object collect(Class<?> type, List<Object> elements) throws ReflectiveOperationException {
        if (type.isArray()) {
            Object array = Array.newInstance(type.getComponentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        } else if (Scala.isA(type, ITERABLE)) {
            return collectForScala(type, elements);
        }
        Object made = collectionFor(type).getConstructor().newInstance();
        for (Object element : elements) {
            if (made instanceof Map<?, ?> map && element instanceof Map.Entry<?, ?> entry) {
                ((Map<Object, Object>) map).put(entry.getKey(), entry.getValue());
            } else {
                ((Collection<Object>) made).add(element);
            }
        }
        return made;
    }

    private static Object collectForScala(Class<?> type, List<Object> elements) throws ReflectiveOperationException {
        Object builder = Scala.call(Scala.companion(type), "newBuilder");
        for (Object element : elements) {
            Object added = element;
            if (Scala.isA(type, MAP) && element instanceof Map.Entry<?, ?> entry) {
                Class<?> pair = Scala.beside(type, "scala.Tuple2");
                added = pair.getConstructors()[0].newInstance(entry.getKey(), entry.getValue());
            }
            Scala.call(builder, "$plus$eq", added);
        }
        return Scala.call(builder, "result");
    }

    private static Class<?> collectionFor(Class<?> declared) {
        return COLLECTIONS.stream().filter(declared::isAssignableFrom).findFirst().orElse(declared);
    }

    /** Returns the class name to write before a collection, or null if the declared class suffices. */
    static Class<?> named(Object collection, Class<?> declared) {
        Class<?> type = collection.getClass();
        if (Scala.isA(type, ITERABLE)) {
            return Scala.beside(type, IMMUTABLE + scalaNameOf(type));
        }
        if (type.isArray()) {
            return declared.isArray() ? null : type;
        }
        Class<?> named = NAMED.stream().filter(candidate -> candidate.isInstance(collection)).findFirst().orElseThrow();
        boolean followsFromDeclared = declared != Object.class && named.isAssignableFrom(collectionFor(declared));
        return followsFromDeclared ? null : named;
    }

    private static String scalaNameOf(Class<?> collection) {
        if (Scala.isA(collection, IMMUTABLE + "Vector")) {
            return "Vector";
        }
        if (Scala.isA(collection, MAP)) {
            return "Map";
        }
        return Scala.isA(collection, SET) ? "Set" : "List";
    }
}
