package dev.heddle.loading;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

/** A check for static state that is not reset for each execution, and so could leak into another scenario. */
final class LastingState {
    private LastingState() {}

    /** Returns true if a class may have such state. */
    static boolean isIn(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredFields()).anyMatch(LastingState::isIn);
        } catch (LinkageError | LoadingException unreadable) {
            return true;
        }
    }

    private static boolean isIn(Field field) {
        // A static Object field may hold a lock. Whether all nodes share that lock depends on the first scenario to use
        // it.
        return field.getType() == Object.class && Modifier.isStatic(field.getModifiers());
    }
}
