package dev.heddle.jdbc;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The short names of SQL statements in schedules and explanations. */
public final class SqlText {

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");
    private static final Pattern VERB = Pattern.compile("\\w+(?: \\w+(?=\\())?");
    private static final Pattern TABLE =
            Pattern.compile("\\b(from|into|update|table)\\s+(?:if (?:not )?exists )?([\\w.]+)");

    private SqlText() {}

    private static String code(String sql) {
        return COMMENT_OR_LITERAL.matcher(sql).replaceAll(" ").replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /** Returns a hash of a statement that ignores its values, and the number of its parameters. */
    static int fingerprint(String sql) {
        return code(sql).replaceAll("[^a-z]", "").hashCode();
    }

    /** Returns the first table that a statement names. */
    public static Optional<String> table(String sql) {
        return TABLE.matcher(code(sql)).results().map(table -> table.group(2)).findFirst();
    }

    /** Returns the verb and the first table of a statement, such as {@code insert into event_journal}. */
    public static String summary(String sql) {
        String code = code(sql);
        Matcher verb = VERB.matcher(code);
        Matcher table = TABLE.matcher(code);
        if (!verb.find()) {
            return "empty statement";
        } else if (!table.find()) {
            return verb.group();
        }
        return (table.start() == verb.start() ? "" : verb.group() + " ") + table.group(1) + " " + table.group(2);
    }
}
