package dev.heddle.runner.schedule;

import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.runner.UsageException;
import dev.heddle.system.definition.ScenarioMethods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The class and method that define a scenario.
 *
 * @param type the name of the class
 * @param method the name of the method that returns the scenario or contains it as a lambda; empty if the class has
 *     only one scenario
 */
public record ScenarioName(String type, String method) {
    /** Parses a schedule's target name; the inverse of {@link #id}. */
    public static ScenarioName parse(String target) {
        String[] parts = target.split("#", 2);
        return new ScenarioName(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Finds the method behind a method reference or a lambda. */
    public static ScenarioName of(ScenarioSupplier scenario) {
        SerializedLambda lambda = lambda(scenario);
        Class<?> owner = owner(lambda, scenario.getClass().getClassLoader());
        Class<?> type = owner;
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            Object captured = lambda.getCapturedArg(i);
            if (i > 0 || !owner.isInstance(captured)) {
                throw new UsageException("the scenario's lambda captures a value: "
                        + (captured == null ? "null" : "a " + captured.getClass().getName())
                        + "; create the value inside the lambda, because Heddle reloads the class");
            }
            type = captured.getClass();
        }
        String method = ScenarioMethods.of(type).entrySet().stream()
                .filter(named -> named.getValue().getDeclaringClass() == owner
                        && named.getValue().getName().equals(lambda.getImplMethodName()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new UsageException("the scenario's method " + lambda.getImplMethodName() + " of "
                        + owner.getName() + " must have no parameters and return a " + Scenario.class.getName()));
        return new ScenarioName(type.getName(), method);
    }

    private static Class<?> owner(SerializedLambda lambda, ClassLoader loader) {
        try {
            return Class.forName(lambda.getImplClass().replace('/', '.'), false, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SerializedLambda lambda(ScenarioSupplier scenario) {
        try {
            Method replace = scenario.getClass().getDeclaredMethod("writeReplace");
            replace.setAccessible(true);
            return (SerializedLambda) replace.invoke(scenario);
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new UsageException("the scenario must be a method reference or a lambda, but is a "
                    + scenario.getClass().getName(), e);
        }
    }

    /** Returns the name used in schedules and on the command line. */
    public String id() {
        return method.isEmpty() ? type : type + "#" + method;
    }

    /** Returns true if a schedule's target is this scenario. A class with one scenario is named without a method. */
    public boolean isNamedBy(String target) {
        return target.equals(id()) || target.equals(type) || (method.isEmpty() && target.startsWith(type + "#"));
    }

    /** Returns true if a file below a directory has the path of the top-level class, such as {@code shop/Main.kt}. */
    public boolean hasFileIn(Path directory) {
        String path = type.split("\\$", 2)[0].replace('.', '/');
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.walk(directory.toRealPath()) : Stream.empty()) {
            return files.anyMatch(file -> Stream.of(".java", ".scala", ".kt", ".groovy")
                    .anyMatch(extension -> file.endsWith(path + extension)));
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return false;
        }
    }

    public String simpleName() {
        return ApplicationCode.simpleName(type);
    }
}
