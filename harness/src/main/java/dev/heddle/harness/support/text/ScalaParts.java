package dev.heddle.harness.support.text;

import dev.heddle.harness.support.text.Parts.Form;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reader for the parts of Scala collections and case classes. Uses reflection, so it works with any Scala version, or
 * without Scala.
 */
public final class ScalaParts {
    private static final Form PAIR = new Form("", " -> ", "");
    private static final ClassValue<Map<String, Method>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private ScalaParts() {}

    static boolean isProduct(Class<?> type) {
        return implementing(type, "scala.Product") != null && implementing(type, "scala.collection.Iterable") == null;
    }

    /**
     * Returns a function that reads the parts of an object, or null if the class is neither a collection nor a case
     * class.
     */
    static @Nullable Function<Object, Parts> of(Class<?> type) {
        if (isProduct(type)) {
            return product(type);
        } else if (type.getName().matches(".*(Stream|LazyList|View).*")) {
            return null; // These collections may be infinite.
        }
        return implementing(type, "scala.collection.Iterable") == null ? null : collection(type);
    }

    private static Function<Object, Parts> product(Class<?> type) {
        Class<?> product = supertype(type, "scala.Product");
        boolean tuple = type.getName().startsWith("scala.Tuple");
        Form[] form = new Form[1];
        return object -> {
            if (form[0] == null) {
                form[0] = new Form((tuple ? "" : call(product, "productPrefix", object)) + "(", ",", ")")
                        .withKeys(fieldNames(type));
            }
            return new Parts(form[0], elements(product, object));
        };
    }

    /** Returns the names of a case class's fields, constructor fields first. */
    private static List<String> fieldNames(Class<?> type) {
        return Fields.of(type).keySet().stream()
                .filter(field -> field.getDeclaringClass() == type && !ClassFields.isLazy(field))
                .map(ClassFields::name).toList();
    }

    private static Object[] elements(Class<?> product, Object object) {
        int arity = (int) call(product, "productArity", object);
        Object[] elements = new Object[arity];
        for (int i = 0; i < arity; i++) {
            elements[i] = call(product, "productElement", object, i);
        }
        return elements;
    }

    private static Function<Object, Parts> collection(Class<?> type) {
        Class<?> iterable = supertype(type, "scala.collection.Iterable");
        boolean map = implementing(type, "scala.collection.Map") != null;
        boolean ordered = (!map && implementing(type, "scala.collection.Set") == null)
                || Stream.of("SortedMap", "SortedSet", "SeqMap").anyMatch(
                        name -> implementing(type, "scala.collection." + name) != null)
                || type.getSimpleName().matches("(List|Linked).*");
        // Scala 2.12 has no className.
        String prefix = Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("className"))
                ? "className"
                : "stringPrefix";
        Form[] form = new Form[1];
        return object -> {
            if (form[0] == null) {
                Form own = new Form(call(type, prefix, object) + "(", ", ", ")");
                form[0] = ordered ? own : own.asSorted();
            }
            Supplier<Object> next = iterator(iterable, object);
            return Parts.of(form[0], (int) call(iterable, "size", object), i -> map ? pair(next.get()) : next.get());
        };
    }

    /** Returns a supertype that the type is known to have. */
    private static Class<?> supertype(Class<?> type, String name) {
        return Objects.requireNonNull(implementing(type, name), name);
    }

    private static Object pair(Object tuple) {
        return new Parts(PAIR, elements(supertype(tuple.getClass(), "scala.Product"), tuple));
    }

    private static Supplier<Object> iterator(Class<?> iterable, Object object) {
        Object scala = call(iterable, "iterator", object);
        Class<?> type = supertype(scala.getClass(), "scala.collection.Iterator");
        return () -> call(type, "next", scala);
    }

    /** @param index empty, or the argument of a method that takes an {@code int} */
    private static Object call(Class<?> type, String name, Object object, Object... index) {
        try {
            Method method = METHODS.get(type).get(name);
            if (method == null) {
                method = index.length == 0 ? type.getMethod(name) : type.getMethod(name, int.class);
                METHODS.get(type).put(name, method);
            }
            return method.invoke(object, index);
        } catch (ReflectiveOperationException e) {
            StableText.passOn(e.getCause());
            throw new IllegalStateException(e);
        }
    }

    /**
     * Converts a map or a case class to a {@link Map}, another collection to a {@link List}, and an option to its value
     * or null. Returns other objects, and the elements, unchanged.
     */
    public static @Nullable Object toJava(@Nullable Object object) {
        if (object == null) {
            return null;
        }
        Class<?> type = object.getClass();
        Class<?> iterable = implementing(type, "scala.collection.Iterable");
        if (iterable != null) {
            List<Object> elements = Stream.generate(iterator(iterable, object))
                    .limit((int) call(iterable, "size", object)).toList();
            if (implementing(type, "scala.collection.Map") == null) {
                return elements;
            }
            Map<Object, Object> entries = new LinkedHashMap<>();
            elements.stream().map(ScalaParts::elements).forEach(pair -> entries.put(pair[0], pair[1]));
            return entries;
        } else if (!isProduct(type)) {
            return object;
        }
        Object[] values = elements(object);
        if (implementing(type, "scala.Option") != null) {
            return values.length == 0 ? null : toJava(values[0]);
        }
        List<String> names = fieldNames(type);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(values.length, names.size()); i++) {
            fields.put(names.get(i), values[i]);
        }
        if (values.length == 0) {
            return object;
        }
        return fields.isEmpty() ? Arrays.asList(values) : fields;
    }

    private static Object[] elements(Object product) {
        return elements(supertype(product.getClass(), "scala.Product"), product);
    }

    /** Returns the supertype with this name, or null. */
    public static @Nullable Class<?> implementing(Class<?> type, String name) {
        if (type == null || type.getName().equals(name)) {
            return type;
        }
        for (Class<?> parent : type.getInterfaces()) {
            Class<?> found = implementing(parent, name);
            if (found != null) {
                return found;
            }
        }
        return implementing(type.getSuperclass(), name);
    }
}
