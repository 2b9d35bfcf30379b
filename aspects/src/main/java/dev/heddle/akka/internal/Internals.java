package dev.heddle.akka.internal;

import java.lang.reflect.Field;

/** Reads private fields of Akka's objects. */
public final class Internals {
    private Internals() {}

    public static Object read(Object object, String name) {
        try {
            Field field = object.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read Akka's field: " + object.getClass() + "." + name, e);
        }
    }
}
