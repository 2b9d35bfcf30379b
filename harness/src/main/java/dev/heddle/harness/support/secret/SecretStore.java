package dev.heddle.harness.support.secret;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * The values behind the masks in commands, which are kept only in memory. {@code MASKED_1} stands for the first secret
 * of the scenario's commands, {@code MASKED_2} for the second, and so on. Immutable.
 */
public final class SecretStore {
    private final List<String> values;

    private SecretStore(List<String> values) {
        this.values = values;
    }

    /** Returns a store with the secrets that occur more than once in the given strings. */
    public static SecretStore ofRepeated(List<String> texts) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        texts.forEach(text -> Secrets.replace(text, value -> {
            counts.merge(value, 1, Integer::sum);
            return value;
        }));
        counts.values().removeIf(count -> count == 1);
        return new SecretStore(List.copyOf(counts.keySet()));
    }

    /** Masks only those secrets in a string that this store can restore. */
    public String maskKnown(String text) {
        return Secrets.replace(
                text, value -> values.contains(value) ? Secrets.numbered(values.indexOf(value) + 1) : value);
    }

    /**
     * Replaces the numbered masks in a string with their values.
     *
     * @throws IllegalArgumentException if a value is unknown, or would be exposed because its key in this string does
     *     not mark it as a secret
     */
    public String restore(String text) {
        String restored = Secrets.NUMBERED.matcher(text).replaceAll(mask -> {
            int number = Integer.parseInt(mask.group(1));
            if (number < 1 || number > values.size()) {
                throw new IllegalArgumentException("unknown mask " + mask.group() + " in '" + text
                        + "'; replace the mask with the actual value");
            }
            return Matcher.quoteReplacement(values.get(number - 1));
        });
        if (!maskKnown(restored).equals(maskKnown(text))) {
            throw new IllegalArgumentException("a mask in '" + text + "' is not preceded by the name of a secret;"
                    + " replace it with the actual value");
        }
        return restored;
    }
}
