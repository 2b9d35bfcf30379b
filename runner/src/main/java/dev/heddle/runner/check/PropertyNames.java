package dev.heddle.runner.check;

import dev.heddle.harness.schedule.Likeness;
import dev.heddle.runner.UsageException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The names of the properties and environment variables that replace the settings of a check. */
public final class PropertyNames {
    private static final String PREFIX = "heddle.";
    /** The known names, including the Maven plugin's {@code schedules}, which looks like a typo. */
    private static final List<String> NAMES = List.of(
            "seed", "executions", "time", "minimizeTime", "jobs", "faults", "latency", "beginsAt", "schedule",
            "schedules", "test", "testCommand", "share", "writeKnownFlaky", "acceptUnsupported");
    /** The scenario-specific settings, which cannot be overridden globally. */
    private static final List<String> FIXED =
            List.of("nodes", "network", "timing", "bugs", "options", "invariants", "strategy", "corpus");

    private PropertyNames() {}

    /** Returns the environment variable that stands for a property: {@code HEDDLE_SEED} for {@code heddle.seed}. */
    static String variable(String property) {
        return property.replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns a setting from a source of properties, or else from its environment variable. */
    public static Optional<String> setting(String name, UnaryOperator<String> given, Map<String, String> environment) {
        return Optional.ofNullable(given.apply(name)).or(() -> Optional.ofNullable(environment.get(variable(name))));
    }

    /** Parses the value of a setting. */
    public static long number(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new UsageException(name + " must be a number, was '" + text + "'", e);
        }
    }

    /** Rejects likely typos. Ignores other unknown names, which may belong to the Maven plugin or the user. */
    public static void requireKnown(Set<String> properties, Set<String> variables) {
        properties.forEach(given -> intended(given).ifPresent(near -> {
            throw new UsageException("unknown property -D" + given + "; did you mean -D" + near + "?");
        }));
        for (String given : variables) {
            String near = intended(given.replace('_', '.').toLowerCase(Locale.ROOT))
                    .map(PropertyNames::variable).orElse(given);
            if (!near.equals(given)) {
                throw new UsageException("unknown environment variable " + given + "; did you mean " + near + "?");
            }
        }
        FIXED.stream().filter(setting -> variables.contains(variable(PREFIX + setting))).findFirst().ifPresent(own -> {
            throw new UsageException("the environment variable " + variable(PREFIX + own)
                    + " has no effect on tests; give " + own + " in the settings of the test");
        });
    }

    /** Returns the property that a misspelt one resembles, or empty. */
    private static Optional<String> intended(String given) {
        String name = given.startsWith(PREFIX) ? given.substring(PREFIX.length()) : "";
        return Likeness.nearest(name, NAMES)
                .filter(near -> !name.isEmpty() && !near.equals(name))
                .map(PREFIX::concat);
    }
}
