package dev.heddle.api;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Functions that list the corrupted variants of a message. */
public final class Corruptions {
    private Corruptions() {}

    /**
     * Returns copies of a record with one component changed, in declaration order: each {@code int} and {@code
     * long} plus and minus one, each {@code boolean} negated, each string with a different first character, and each
     * record changed in the same way. Copies that the constructor rejects are left out. If the message is not a record,
     * the list is empty.
     */
    public static List<Object> ofRecord(Object message) {
        if (message == null || !message.getClass().isRecord()) {
            return List.of();
        }
        RecordComponent[] components = message.getClass().getRecordComponents();
        Object[] values = Stream.of(components).map(c -> value(c, message)).toArray();
        List<Object> corrupted = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            for (Object other : others(components[i].getType(), values[i])) {
                Object[] changed = values.clone();
                changed[i] = other;
                add(corrupted, message.getClass(), components, changed);
            }
        }
        return corrupted;
    }

    private static List<Object> others(Class<?> type, Object value) {
        if (value instanceof String text) {
            return text.isEmpty() ? List.of() : List.of((char) (text.charAt(0) ^ 1) + text.substring(1));
        } else if (value instanceof Record) {
            return ofRecord(value);
        }
        if (type == int.class) {
            return List.of((int) value + 1, (int) value - 1);
        } else if (type == long.class) {
            return List.of((long) value + 1, (long) value - 1);
        }
        return type == boolean.class ? List.of(!(boolean) value) : List.of();
    }

    private static Object value(RecordComponent component, Object message) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + component + " of a message", e);
        }
    }

    private static void add(List<Object> corrupted, Class<?> type, RecordComponent[] components, Object[] values) {
        try {
            var constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            corrupted.add(constructor.newInstance(values));
        } catch (InvocationTargetException refused) {
            // Skip this variant, because the constructor rejects its values.
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create a " + type.getName(), e);
        }
    }
}
