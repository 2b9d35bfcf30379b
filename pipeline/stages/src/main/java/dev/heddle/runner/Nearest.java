package dev.heddle.runner;

import dev.heddle.harness.schedule.Similarity;
import java.util.Collection;
import java.util.stream.Collectors;

/** Checks names that users type, and suggests the most similar known name. */
public final class Nearest {
    private static final int MAX_LISTED = 20;

    private Nearest() {}

    /** Returns the given name if it is known; otherwise throws a {@link UsageException}. */
    public static String checked(String kind, String given, Collection<String> known) {
        return checked(kind, given, known, "");
    }

    /** @param more a suffix for the error message, such as how to list the known names */
    public static String checked(String kind, String given, Collection<String> known, String more) {
        if (!known.contains(given)) {
            throw new UsageException(unknown(kind, given, known) + (known.isEmpty() ? "" : more));
        }
        return given;
    }

    /** Returns one line with the unknown name, the most similar known name, and all known names. */
    public static String unknown(String kind, String given, Collection<String> known) {
        String listed = known.isEmpty() ? "none" : known.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        return "unknown " + kind + " '" + given + "'" + Similarity.hint(given, known)
                + " (known: " + listed + (known.size() > MAX_LISTED ? ", ...)" : ")");
    }
}
