package dev.heddle.extensions.trials.outcome;

import java.util.Locale;
import java.util.Set;

/** A column, or a path in a document. */
public record FieldPath(FactSource source, String field) implements Comparable<FieldPath> {
    private static final Set<String> WRITE_COUNTERS = Set.of("version", "revision", "rev", "etag");

    /** Returns true for a field that changes with every write by design. */
    public boolean countsWrites() {
        return WRITE_COUNTERS.contains(plainName());
    }

    /** Returns a name such as {@code wallets.cents}. */
    public String words() {
        return source.nameOf(field);
    }

    /**
     * Returns true if a name stands for this field, or for a list or an object that contains it. The name is a part of
     * the {@link #words} between separators, such as {@code cents} or {@code wallets.cents}.
     */
    public boolean hasName(String name) {
        String path = "." + words().replace("[]", "").replace(": ", ".") + ".";
        return path.contains("." + name.replace("[]", "").replace(": ", ".") + ".");
    }

    /** Returns the last name in the path, in lower case and without separators, so that columns match JSON members. */
    public String plainName() {
        return field.substring(field.lastIndexOf('.') + 1).replace("_", "").toLowerCase(Locale.ROOT);
    }

    @Override
    public int compareTo(FieldPath other) {
        return source.equals(other.source) ? field.compareTo(other.field) : source.compareTo(other.source);
    }
}
