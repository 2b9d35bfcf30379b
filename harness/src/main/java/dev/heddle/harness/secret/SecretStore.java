package dev.heddle.harness.secret;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;

/**
 * The values behind the masks in commands and options, which an execution needs. They are kept only in memory. If a
 * value is missing, an environment variable such as {@code HEDDLE_MASKED_3fa9c1} can supply it. Thread-safe.
 */
public final class SecretStore {
    /** The secrets in the target options that this JVM was given. */
    public static final SecretStore OPTIONS = new SecretStore();

    private static final String PREFIX = "HEDDLE_";

    /** The values by the names of their environment variables. */
    private final Map<String, String> values = new ConcurrentHashMap<>();

    private SecretStore() {}

    /** Returns a store with the secrets that occur more than once in some texts. */
    public static SecretStore ofRepeated(List<String> texts) {
        SecretStore store = new SecretStore();
        Set<String> seen = new HashSet<>();
        texts.forEach(text -> Secrets.replace(text, value -> seen.add(value) ? value : store.keep(value)));
        return store;
    }

    /** Masks an option of the form {@code KEY=VALUE}, and keeps its secrets. */
    public String maskAndKeep(String option) {
        return Secrets.replaceInArgument(option, this::keep);
    }

    /** Masks only those secrets of a text that this store can restore. */
    public String maskKnown(String text) {
        return Secrets.replace(text, this::maskIfKnown);
    }

    private String keep(String value) {
        values.putIfAbsent(PREFIX + Secrets.maskOf(value), value);
        return maskIfKnown(value);
    }

    private String maskIfKnown(String value) {
        String mask = Secrets.maskOf(value);
        return value.equals(values.get(PREFIX + mask)) ? mask : value;
    }

    /**
     * Replaces the masks in a text by their values.
     *
     * @throws IllegalArgumentException if a value is unknown; the message says how to supply it
     */
    public String restore(String text) {
        return Secrets.MASK.matcher(text).replaceAll(mask -> {
            String variable = PREFIX + mask.group();
            String value = values.containsKey(variable) ? values.get(variable) : System.getenv(variable);
            if (value == null) {
                throw new IllegalArgumentException("a secret is masked in '" + text
                        + "'; set the environment variable " + variable + " to its value");
            }
            return Matcher.quoteReplacement(value);
        });
    }

    /** Returns the environment variables that give a child JVM the values. */
    public Map<String, String> environment() {
        return Map.copyOf(values);
    }
}
