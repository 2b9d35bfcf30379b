package dev.heddle.runner;

import dev.heddle.harness.schedule.Likeness;
import java.util.Collection;
import java.util.List;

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
        StringBuilder line = new StringBuilder("unknown ").append(kind).append(" '").append(given).append("'");
        line.append(Likeness.hint(given, known));
        if (known.isEmpty()) {
            line.append(" (known: none)");
        } else if (known.size() <= MAX_LISTED) {
            line.append(" (known: ").append(String.join(", ", known)).append(")");
        } else {
            line.append(" (known: ").append(String.join(", ", List.copyOf(known).subList(0, MAX_LISTED)))
                    .append(", ...)");
        }
        return line.toString();
    }
}
