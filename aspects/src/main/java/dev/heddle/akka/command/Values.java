package dev.heddle.akka.command;

import dev.heddle.jvm.Instructions;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import scala.None$;
import scala.Some;
import scala.Tuple2;
import scala.Tuple3;
import scala.collection.immutable.Seq;
import scala.collection.immutable.Vector;
import scala.collection.mutable.Builder;
import scala.concurrent.duration.FiniteDuration;
import scala.util.Left;
import scala.util.Right;

/** Values of the JDK and of Scala: numbers, times and collections. */
final class Values {
    private static final Pattern NUMBER = Pattern.compile("-?(\\d+L?|(\\d+\\.\\d+(E-?\\d+)?|Infinity)f?)|NaNf?");
    /** Classes whose {@code toString} can be read back, each with its factory. */
    private static final Map<Class<?>, Function<String, Object>> FACTORIES = new LinkedHashMap<>();
    /** The classes to create for declared interfaces. The first class that implements the interface is used. */
    private static final List<Class<?>> COLLECTIONS = List.of(ArrayList.class, LinkedHashSet.class, TreeSet.class,
            ArrayDeque.class, LinkedHashMap.class, TreeMap.class);
    /** The types that name collections. The first type that an object is an instance of is used. */
    private static final List<Class<?>> NAMED = List.of(Map.class, Set.class, List.class, Collection.class);

    static {
        FACTORIES.put(Boolean.class, text -> List.of(false, true).get(List.of("false", "true").indexOf(text)));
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
        FACTORIES.put(FiniteDuration.class, scala.concurrent.duration.Duration$.MODULE$::apply);
    }

    private Values() {}

    /** Returns the classes that have simple names in commands. */
    static List<Class<?>> classes() {
        List<Class<?>> classes = new ArrayList<>(FACTORIES.keySet());
        classes.addAll(List.of(Optional.class, Some.class, None$.class, Left.class, Right.class, Tuple2.class,
                Tuple3.class, Vector.class, Seq.class, scala.collection.immutable.List.class,
                scala.collection.immutable.Set.class, scala.collection.immutable.Map.class));
        return classes;
    }

    static boolean hasFactory(Class<?> type) {
        return FACTORIES.containsKey(type);
    }

    /** @throws RuntimeException if the text is not a value of the class */
    static Object parse(Class<?> type, String text) {
        return FACTORIES.get(type).apply(text);
    }

    /** Returns the text of a value whose class is evident without a declaration, as in {@code 5L}, or null. */
    static String literal(Object value) {
        return value instanceof Integer || value instanceof Double || value instanceof Boolean ? value.toString()
                : value instanceof Long ? value + "L" : value instanceof Float ? value + "f" : null;
    }

    /** Returns the value of a text written by {@link #literal}, or null for other texts. */
    static Object parseLiteral(String text) {
        if (!NUMBER.matcher(text).matches()) {
            return text.equals("true") ? Boolean.TRUE : text.equals("false") ? Boolean.FALSE : null;
        }
        char last = text.charAt(text.length() - 1);
        Class<?> type = last == 'L' ? Long.class : last == 'f' ? Float.class
                : text.indexOf('.') < 0 && Character.isDigit(last) ? Integer.class : Double.class;
        try {
            return parse(type, last == 'L' ? text.substring(0, text.length() - 1) : text);
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    static boolean isCollection(Class<?> type) {
        return type.isArray() || Stream.of(Collection.class, Map.class, scala.collection.Iterable.class)
                .anyMatch(collection -> collection.isAssignableFrom(type)) || type == Iterable.class;
    }

    /** Returns the elements of a collection or an array, and the entries of a map as pairs; null for other objects. */
    static List<Object> elements(Object value) {
        List<Object> elements = new ArrayList<>();
        if (value instanceof Collection<?> collection) {
            elements.addAll(collection);
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, mapped) -> elements.add(new Tuple2<>(key, mapped)));
        } else if (value instanceof scala.collection.Iterable<?> collection) {
            for (scala.collection.Iterator<?> iterator = collection.iterator(); iterator.hasNext();) {
                elements.add(iterator.next());
            }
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
        } else if (scala.collection.Iterable.class.isAssignableFrom(type)) {
            // By reflection, because the methods return other types in Scala 2.12 than in 2.13.
            Class<?> companion = Class.forName(type.getName() + "$", true, type.getClassLoader());
            Instructions.useStatics(companion);
            Object builder = companion.getMethod("newBuilder").invoke(ClassNames.singleton(companion));
            for (Object element : elements) {
                Builder.class.getMethod("$plus$eq", Object.class).invoke(builder, element);
            }
            return ((Builder<?, ?>) builder).result();
        }
        Object made = collectionFor(type).getConstructor().newInstance();
        for (Object element : elements) {
            if (made instanceof Map<?, ?> map) {
                ((Map<Object, Object>) map).put(((Tuple2<?, ?>) element)._1(), ((Tuple2<?, ?>) element)._2());
            } else {
                ((Collection<Object>) made).add(element);
            }
        }
        return made;
    }

    private static Class<?> collectionFor(Class<?> declared) {
        return COLLECTIONS.stream().filter(declared::isAssignableFrom).findFirst().orElse(declared);
    }

    /** Returns the class name to write before a collection, or null if the declared class suffices. */
    static Class<?> named(Object collection, Class<?> declared) {
        if (collection instanceof scala.collection.Iterable) {
            return collection instanceof Vector ? Vector.class
                    : collection instanceof scala.collection.Map ? scala.collection.immutable.Map.class
                    : collection instanceof scala.collection.Set ? scala.collection.immutable.Set.class
                    : scala.collection.immutable.List.class;
        } else if (collection.getClass().isArray()) {
            return declared.isArray() ? null : collection.getClass();
        }
        Class<?> named = NAMED.stream().filter(type -> type.isInstance(collection)).findFirst().orElseThrow();
        return declared != Object.class && named.isAssignableFrom(collectionFor(declared)) ? null : named;
    }
}
