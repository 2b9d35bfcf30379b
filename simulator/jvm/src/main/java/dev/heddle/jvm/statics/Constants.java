package dev.heddle.jvm.statics;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.ObjectHeader;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A check for objects that never change, and that all processes can therefore share. */
final class Constants {
    /** The maximum number of objects to visit. Larger structures, and those with cycles, count as mutable. */
    private static final int MAX_OBJECTS = 10_000;
    private static final int MAX_DEPTH = 50;

    /** The objects visited so far. Not a set, because that would assign identity hashes to them. */
    private final List<Object> visited = new ArrayList<>();
    private int depth;

    private Constants() {}

    /**
     * Returns true if all values are deeply immutable. If so, also gives them their identity hashes, because a hash
     * must not depend on the execution that first asks for it.
     */
    static boolean freeze(Object[] values, Initialization initialization) {
        Constants walk = new Constants();
        boolean immutable = walk.areImmutable(values, false);
        if (immutable) {
            walk.visited.forEach(value -> ObjectHeader.assignHash(value,
                    initialization.nextHash(StableText.of(value.getClass().getName()))));
        }
        return immutable;
    }

    private boolean areImmutable(Object[] values, boolean inCollection) {
        return Stream.of(values).allMatch(value -> isImmutable(value, inCollection));
    }

    private boolean isImmutable(Object value, boolean inCollection) {
        if (value == null || value instanceof String || value instanceof Enum || isLogger(value)) {
            return true;
        }
        Class<?> type = value.getClass();
        if (SpecialCase.IMMUTABLE.appliesTo(type.getName())) {
            return true;
        }
        visited.add(value);
        depth++;
        try {
            if (depth > MAX_DEPTH || visited.size() > MAX_OBJECTS) {
                return false;
            }
            if (type.isArray()) {
                return isImmutableArray(value, inCollection);
            }
            return hasImmutableFields(value, SpecialCase.IMMUTABLE_COLLECTION.appliesTo(type.getName()));
        } catch (NoClassDefFoundError unreadable) {
            return false;
        } finally {
            depth--;
        }
    }

    private boolean isImmutableArray(Object array, boolean inCollection) {
        if (Array.getLength(array) == 0) {
            return true;
        }
        if (!inCollection) {
            // Only an immutable collection is known never to write to its array.
            return false;
        }
        return !(array instanceof Object[] elements) || areImmutable(elements, inCollection);
    }

    private boolean hasImmutableFields(Object value, boolean isCollection) {
        for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !isImmutableField(value, field, isCollection)) {
                    return false;
                }
            }
        }
        return !(value instanceof ClassLoader);
    }

    private boolean isImmutableField(Object owner, Field field, boolean inCollection) {
        if (!inCollection && !Modifier.isFinal(field.getModifiers())) {
            return false;
        }
        return field.getType().isPrimitive() || isImmutable(read(owner, field), inCollection);
    }

    private static Object read(Object value, Field field) {
        return Memory.UNSAFE.getReference(
                value, Memory.UNSAFE.objectFieldOffset(field.getDeclaringClass(), field.getName()));
    }

    private static boolean isLogger(Object value) {
        return Proxy.isProxyClass(value.getClass()) && Stream.of(value.getClass().getInterfaces())
                .anyMatch(type -> type.getName().equals("org.slf4j.Logger"));
    }
}
