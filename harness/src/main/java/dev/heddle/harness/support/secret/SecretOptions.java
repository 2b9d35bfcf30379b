package dev.heddle.harness.support.secret;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * This JVM's target options that contain secrets. They are kept only in memory. The user supplies them to a
 * replay in a single environment variable, so a schedule can neither choose a variable nor move a secret to another
 * option. Thread-safe.
 */
public final class SecretOptions {
    /** The environment variable with the real options, each {@code KEY=VALUE}, separated by white space. */
    public static final String VARIABLE = "HEDDLE_MASKED_OPTIONS";

    /** The secret options that were passed to this JVM. */
    public static final SecretOptions GIVEN = new SecretOptions(System.getenv().getOrDefault(VARIABLE, ""));

    private record Key(String target, String masked) {}

    private final Map<Key, String> options = new ConcurrentHashMap<>();
    private final List<String> supplied;

    SecretOptions(String variable) {
        supplied = List.of(variable.split("\\s+"));
    }

    /**
     * Masks an option of the form {@code KEY=VALUE}, and remembers its real value. Later values for the same key get
     * higher numbers.
     */
    public String maskAndKeep(String target, String option) {
        for (int number = 1;; number++) {
            String mask = Secrets.numbered(number);
            String masked = Secrets.replaceInArgument(option, secret -> mask);
            if (masked.equals(option) || options.computeIfAbsent(new Key(target, masked), k -> option).equals(option)) {
                return masked;
            }
        }
    }

    /**
     * Returns the unmasked form of an option.
     *
     * @throws IllegalArgumentException if it is unknown; the message says how to supply it
     */
    public String restore(String target, String option) {
        if (!Secrets.NUMBERED.matcher(option).find()) {
            return option;
        }
        return Optional.ofNullable(options.get(new Key(target, option)))
                .or(() -> supplied.stream().filter(real -> Secrets.withoutNumbers(Secrets.maskArgument(real))
                        .equals(Secrets.withoutNumbers(option))).findFirst())
                .orElseThrow(() -> new IllegalArgumentException("a secret is masked in the target option '" + option
                        + "'; provide the unmasked option in the environment variable " + VARIABLE));
    }

    /** Returns the environment variables that pass the options to a child JVM. */
    public Map<String, String> environment() {
        return options.isEmpty() ? Map.of() : Map.of(VARIABLE, String.join(" ", options.values()));
    }
}
