package dev.heddle.harness.world.error;

import dev.heddle.harness.invariant.CauseChain;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The advice for errors that a missing JVM option causes. The application runs in Heddle's JVM. */
public final class MissingOption {
    private static final String PREVIEW = "--enable-preview";
    /** Matches the JVM's and the reflection API's messages about a package that a module keeps to itself. */
    private static final Pattern CLOSED_PACKAGE = Pattern.compile(
            "module (?<module>[\\w.]+) does not \"?(?<access>open|export)s? (?<package>[\\w.]+)\"? to unnamed module");
    /** Matches a class of an incubator module. A classpath application sees all other modules of the JDK. */
    private static final Pattern INCUBATING = Pattern.compile("(?<module>jdk\\.incubator\\.\\w+)\\.");

    private MissingOption() {}

    /** Returns the fix for an exception or one of its causes, beginning with a semicolon, or an empty string. */
    public static String hint(Throwable thrown) {
        return CauseChain.distinct(thrown).stream().flatMap(cause -> optionFor(cause).stream()).findFirst()
                .map(MissingOption::add).orElse("");
    }

    /** Returns the fix for a missing class of the JDK, beginning with a semicolon. Empty for any other class. */
    static Optional<String> hintForClass(String name) {
        return optionForClass(name).map(MissingOption::add);
    }

    private static String add(String option) {
        return "; add " + option + " to the JVM's options (HEDDLE_JAVA_OPTIONS for the heddle command, jvmArguments"
                + " for the Maven plugin, argLine for Surefire, jvmArgs in Gradle, Heddle / javaOptions in sbt)";
    }

    private static Optional<String> optionFor(Throwable thrown) {
        return switch (thrown) {
            case UnsupportedClassVersionError _ when CauseChain.says(thrown, PREVIEW) -> Optional.of(PREVIEW);
            case InaccessibleObjectException _,IllegalAccessException _,IllegalAccessError _ ->
                optionForPackage(String.valueOf(thrown.getMessage()));
            case ClassNotFoundException _ -> optionForClass(String.valueOf(thrown.getMessage()));
            default -> MissingClass.of(thrown).flatMap(MissingOption::optionForClass);
        };
    }

    private static Optional<String> optionForPackage(String message) {
        Matcher closed = CLOSED_PACKAGE.matcher(message);
        if (!closed.find()) {
            return Optional.empty();
        }
        return Optional.of("--add-%ss=%s/%s=ALL-UNNAMED"
                .formatted(closed.group("access"), closed.group("module"), closed.group("package")));
    }

    private static Optional<String> optionForClass(String name) {
        Matcher incubating = INCUBATING.matcher(name);
        return incubating.lookingAt() ? Optional.of("--add-modules=" + incubating.group("module")) : Optional.empty();
    }
}
