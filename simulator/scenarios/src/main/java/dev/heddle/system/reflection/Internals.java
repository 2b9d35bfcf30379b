package dev.heddle.system.reflection;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;

/** Access to private fields and methods. */
public final class Internals {
    private Internals() {}

    public static Object read(Object object, String name) {
        return read(object, field(object.getClass(), name));
    }

    /** Returns the value of the first field with this type in the object's class or its superclasses. */
    public static <T> T read(Object object, Class<T> type) {
        Field field = Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(candidate -> candidate.getType() == type).findFirst()
                .orElseThrow(() -> new IllegalStateException(object.getClass() + " has no field of " + type));
        return type.cast(read(object, field));
    }

    /** Returns the value of a field, which may be private. */
    public static Object read(Object object, Field field) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read the field " + field, e);
        }
    }

    /** Assigns a field that a class declares, which may be private. Returns the object. */
    public static <T> T write(T object, Class<?> owner, String name, Object value) {
        try {
            field(owner, name).set(object, value);
            return object;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot write the field " + owner + "." + name, e);
        }
    }

    /** Returns a field that a class declares, made accessible. */
    public static Field field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("cannot read the field " + owner + "." + name, e);
        }
    }

    /** Throws an exception, even a checked one. The return type lets a caller use it in a throw statement. */
    @SuppressWarnings("unchecked")
    public static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }

    /** Calls a method, and rethrows its exceptions unchanged. */
    public static Object call(Method method, Object receiver, Object[] arguments) throws Throwable {
        try {
            method.setAccessible(true);
            return method.invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
