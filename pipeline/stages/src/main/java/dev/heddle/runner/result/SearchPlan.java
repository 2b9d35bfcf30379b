package dev.heddle.runner.result;

import dev.heddle.runner.UsageException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;

/**
 * The settings that all processes in a search have in common.
 *
 * @param values the options and class checksums, by name; empty for an option that was not given
 */
public record SearchPlan(SortedMap<String, String> values) {
    public static final String SEED = "--seed";
    /** The name of the value that changes with the release of Heddle. */
    public static final String HEDDLE = "the checksum of Heddle";

    private static final int MAX_CHANGES_NAMED = 5;

    public SearchPlan {
        values = new TreeMap<>(values);
    }

    /** Returns a hash of the settings. */
    public String id() {
        return UUID.nameUUIDFromBytes(values.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Compares the settings with those of another process.
     *
     * @param other returns the other process's value, given the name and the local value
     * @throws UsageException if a value differs
     */
    public void compare(BinaryOperator<String> other) {
        compare("here", "in another process", other);
    }

    void compare(String ownPlace, String otherPlace, BinaryOperator<String> other) {
        values.forEach((name, value) -> {
            String there = other.apply(name, value);
            if (!there.equals(value)) {
                throw new UsageException("all processes in a search must use the same settings, but " + name + " is "
                        + shown(value) + " " + ownPlace + " and " + shown(there) + " " + otherPlace
                        + "; use the same command and jars everywhere");
            }
        });
    }

    /** Returns true if the other settings are those of the same build of Heddle. */
    public boolean hasSameHeddle(SearchPlan other) {
        return Objects.equals(values.get(HEDDLE), other.values.get(HEDDLE));
    }

    /**
     * Compares the settings with those of the search that is to be resumed. Heddle itself may have changed.
     *
     * @throws UsageException if a value differs
     */
    public void requireResumable(SearchPlan saved, Path directory) {
        List<String> changes = new ArrayList<>();
        values.forEach((name, value) -> {
            String before = saved.values.getOrDefault(name, "");
            if (!before.equals(value) && !name.equals(HEDDLE)) {
                changes.add(name + " was " + shown(before) + ", and is now " + shown(value));
            }
        });
        if (!changes.isEmpty()) {
            throw new UsageException("cannot resume the search in " + directory + ": "
                    + String.join("; ", changes.subList(0, Math.min(changes.size(), MAX_CHANGES_NAMED)))
                    + "; use the same command and jars, or start a new search in another directory");
        }
    }

    private static String shown(String value) {
        return value.isEmpty() ? "not set" : "'" + value + "'";
    }
}
