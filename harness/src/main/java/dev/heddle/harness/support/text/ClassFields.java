package dev.heddle.harness.support.text;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a class as its author declared them, recovered from the output of the Java and Scala compilers. Both
 * message text and client command text are based on this description.
 */
public final class ClassFields {
    private ClassFields() {}

    /**
     * Returns the fields that hold an object's state, superclass fields first. Omits static and transient
     * fields, and synthetic fields, such as the reference to an enclosing actor.
     */
    public static List<Field> of(Class<?> type) {
        List<Field> all = new ArrayList<>();
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            all.addAll(0, Stream.of(c.getDeclaredFields()).filter(ClassFields::holdsState).toList());
        }
        return all;
    }

    private static boolean holdsState(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic();
    }

    /** Returns the value of a field, which must have been made accessible. */
    public static Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the name in the source: Scala puts {@code shop$Bank$$} before the names of some private fields. */
    static String name(Field field) {
        return field.getName().replaceFirst("^.+\\$\\$(?=.)", "");
    }

    /** Returns the type of a field, with its type arguments if they can be read. */
    public static Type declaredType(Field field) {
        try {
            return field.getGenericType();
        } catch (RuntimeException | LinkageError invalid) {
            return field.getType(); // Java cannot read all signatures that Scala writes.
        }
    }

    /** Returns true for a Scala lazy val, which is computed on first use, and for the flags of such values. */
    public static boolean isLazy(Field field) {
        String name = field.getName();
        return name.startsWith("bitmap$") || name.contains("$lzy")
                || methodsBeside(field, 0).anyMatch((name + "$lzycompute")::equals);
    }

    /** Returns true for a field that only its class can set, such as a hash that is computed on first use. */
    static boolean mayBeCache(Field field) {
        String name = field.getName().toLowerCase(Locale.ROOT);
        Set<String> setters = Set.of("set" + name, name, name + "_$eq");
        return Modifier.isPrivate(field.getModifiers()) && !Modifier.isFinal(field.getModifiers())
                && methodsBeside(field, 1).noneMatch(method -> setters.contains(method.toLowerCase(Locale.ROOT)));
    }

    /** Returns the names of the methods in a field's class that have the given number of parameters. */
    private static Stream<String> methodsBeside(Field field, int parameters) {
        return Stream.of(field.getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getParameterCount() == parameters)
                .map(Method::getName);
    }
}
