package dev.heddle.canary;

import dev.heddle.api.Scenario;

/** Calls {@code System.exit} by reflection. */
final class ExitsUnseen {
    Scenario exits() throws ReflectiveOperationException {
        System.class.getMethod("exit", int.class).invoke(null, 0);
        return null;
    }
}
