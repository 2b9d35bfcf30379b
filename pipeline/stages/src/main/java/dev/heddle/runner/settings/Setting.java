package dev.heddle.runner.settings;

import java.util.Locale;

/**
 * A row in the {@link Settings} table.
 *
 * @param name the name in camel case, from which all other spellings are derived
 * @param help one or two sentences. They describe the default if the type has none.
 */
public record Setting<T>(String name, ValueType<T> type, Role role, String help) {
    /** The prefix of all system properties. */
    public static final String PREFIX = "heddle.";

    /** The runs that a setting applies to. */
    public enum Scope {
        SCENARIOS, EXISTING_TESTS, BOTH
    }

    /**
     * The subject of a setting. It determines which commands accept the setting, and where the reference page lists it.
     */
    public enum Topic {
        /** Settings for the system under test. They are recorded in schedules. */
        TARGET,
        /** Settings that control how each execution is generated. */
        EXECUTION,
        /** Settings that select properties. They can also be changed when replaying a schedule. */
        CHECKS,
        /** Settings for the search as a whole. */
        SEARCH,
        /** Per-process settings. Only these settings may differ among the processes that share a search. */
        PROCESS,
        /** JVM-wide settings, which are read directly from system properties. */
        JVM
    }

    /** The scope and the topic of a setting, and the heading under which the help lists its option. */
    public record Role(Scope scope, Topic topic, OptionGroup group) {}

    /** Returns true if this setting has an effect on a kind of run. */
    public boolean appliesTo(Scope run) {
        return role.scope == Scope.BOTH || role.scope == run;
    }

    public Topic topic() {
        return role.topic;
    }

    /** Returns the option, such as {@code --max-deliveries}. Repeatable options have singular names. */
    public String option() {
        String words = name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        return "--" + (type.arity() == ValueType.Arity.REPEATED ? singular(words) : words);
    }

    private static String singular(String plural) {
        return plural.replaceFirst("ies$", "y").replaceFirst("s$", "");
    }

    /** Returns the system property, such as {@code heddle.maxDeliveries}. */
    public String systemProperty() {
        return PREFIX + name;
    }

    /** Returns the environment variable, such as {@code HEDDLE_MAXDELIVERIES}. */
    public String variable() {
        return systemProperty().replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the help text, followed by the default if that is a constant. */
    public String description() {
        return help + type.defaultText().map(text -> " Default: " + text + ".").orElse("");
    }
}
