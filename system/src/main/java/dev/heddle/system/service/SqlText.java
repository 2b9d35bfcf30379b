package dev.heddle.system.service;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The short names of SQL statements in schedules and stories, and their effects on a transaction. */
public final class SqlText {

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");
    private static final Pattern VERB = Pattern.compile("\\w+(?: \\w+(?=\\())?");
    private static final Pattern TABLE =
            Pattern.compile("\\b(from|into|update|table)\\s+(?:if (?:not )?exists )?([\\w.]+)");
    private static final Pattern WRITTEN =
            Pattern.compile("\\b(?:into|delete\\s+from|(?<!for |do |key )update)\\s+(?:\\w+\\.)?(\\w+)");
    private static final Pattern CLOCK = Pattern.compile("(?i)(transaction|statement)_timestamp\\(\\)");
    private static final Pattern RETURNING = Pattern.compile("\\breturning\\b");
    private static final Pattern CONTROL =
            Pattern.compile("(?:^|;)\\s*(commit|rollback|savepoint)\\b([^;]*\\bto\\b)?[^;]*[;\\s]*$");

    /** The effect of a command on the open transaction. */
    enum Effect {
        NONE, COMMIT, ROLLBACK, SAVEPOINT, BACK_TO_SAVEPOINT
    }

    private SqlText() {}

    /** Returns the effect of the last statement in a text. */
    static Effect effect(String sql) {
        Matcher control = CONTROL.matcher(code(sql));
        if (!control.find()) {
            return Effect.NONE;
        } else if (control.group(1).equals("savepoint")) {
            return Effect.SAVEPOINT;
        } else if (control.group(1).equals("commit")) {
            return Effect.COMMIT;
        }
        return control.group(2) == null ? Effect.ROLLBACK : Effect.BACK_TO_SAVEPOINT;
    }

    /** Returns true if a statement has a {@code RETURNING} clause. */
    static boolean returnsChanges(String sql) {
        return RETURNING.matcher(code(sql)).find();
    }

    /** Returns true if a statement may ask for its own time or that of its transaction. */
    static boolean readsClock(String sql) {
        return CLOCK.matcher(sql).find();
    }

    /** Returns the tables that a statement changes, without their schemas. */
    static List<String> writtenTables(String sql) {
        return WRITTEN.matcher(code(sql)).results().map(table -> table.group(1)).toList();
    }

    /** Returns the words of a statement, which include the tables that it reads. An insert does not read its table. */
    static List<String> readNames(String sql) {
        return List.of(code(sql).replaceAll("insert\\s+into\\s+[\\w.]+", "").split("\\W+"));
    }

    private static String code(String sql) {
        return COMMENT_OR_LITERAL.matcher(sql).replaceAll(" ").replace("\"", "").toLowerCase(Locale.ROOT);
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
