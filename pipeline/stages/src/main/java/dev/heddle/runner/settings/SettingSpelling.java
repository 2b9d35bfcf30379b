package dev.heddle.runner.settings;

import java.util.Locale;

/**
 * A name of a setting, in the forms that the different tools use.
 *
 * @param name the name in camel case, such as {@code maxDeliveries}
 */
public record SettingSpelling(String name, ValueType.Arity arity) {
    /** Returns the option, such as {@code --max-deliveries}. Repeatable options have singular names. */
    public String option() {
        String words = name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        return "--" + (arity == ValueType.Arity.REPEATED ? singular(words) : words);
    }

    /** Returns the system property, such as {@code heddle.maxDeliveries}. */
    public String systemProperty() {
        return Setting.PREFIX + name;
    }

    /** Returns the environment variable, such as {@code HEDDLE_MAXDELIVERIES}. */
    public String variable() {
        return systemProperty().replace('.', '_').toUpperCase(Locale.ROOT);
    }

    private static String singular(String plural) {
        return plural.replaceFirst("ies$", "y").replaceFirst("s$", "");
    }
}
