package dev.heddle.loading;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

/** A check for static state that does not begin anew in each execution, and so could leak into another scenario. */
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
        // A plain object may be a lock. The first scenario that uses it decides if all nodes share it.
        return field.getType() == Object.class && Modifier.isStatic(field.getModifiers());
    }
}
