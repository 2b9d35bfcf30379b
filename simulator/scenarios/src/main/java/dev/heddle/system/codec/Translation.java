package dev.heddle.system.codec;

import java.util.List;
import java.util.function.Function;

/**
 * A converter that copies values between a scenario's classes and those of a program with its own classpath. A value is
 * written as command text on one side and read on the other, so both sides need classes with the same names and fields.
 */
public final class Translation {
    private final ClassLoader scenarioLoader;
    private final ClassLoader programLoader;
    private final CommandText scenario;
    private final CommandText program;

    public Translation(ClassLoader scenarioLoader, Addresses ofScenario, ClassLoader loader, Addresses ofProgram) {
        this.scenarioLoader = scenarioLoader;
        programLoader = loader;
        scenario = new CommandText(List.of(), scenarioLoader, ofScenario);
        program = new CommandText(List.of(), loader, ofProgram);
    }

    public ClassLoader programLoader() {
        return programLoader;
    }

    /**
     * Converts a scenario value to the program's classes.
     *
     * @param client returns the replacement for an actor reference, given its type
     * @throws IllegalArgumentException with the reason if the value cannot be copied
     */
    public Object toProgram(Object value, Function<Class<?>, Object> client) {
        return value instanceof String ? value : program.readObject(scenario.write(value), client);
    }

    /** Converts a program value to the scenario's classes; see {@link #toProgram}. */
    public Object toScenario(Object value, Function<Class<?>, Object> client) {
        return value instanceof String ? value : scenario.readObject(program.write(value), client);
    }

    /** Returns true if the scenario has a class with the same name as the object's class. */
    public boolean isKnownToScenario(Object object) {
        return ClassNames.load(object.getClass().getName(), scenarioLoader) != null;
    }

    /** Returns true if the scenario has a different class with the same name as the object's class. */
    public boolean hasOtherClassFor(Object object) {
        Class<?> own = ClassNames.load(object.getClass().getName(), scenarioLoader);
        return own != null && own != object.getClass();
    }

    /** Returns true if an object from the program has a text form from which it can be rebuilt. */
    public boolean isValue(Object object) {
        try {
            program.write(object);
            return true;
        } catch (IllegalArgumentException withoutText) {
            return false;
        }
    }
}
