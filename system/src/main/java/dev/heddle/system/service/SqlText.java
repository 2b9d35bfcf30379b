package dev.heddle.system.service;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The short names of SQL statements in schedules and stories. */
final class SqlText {

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");
    private static final Pattern VERB = Pattern.compile("\\w+(?: \\w+(?=\\())?");
    private static final Pattern TABLE =
            Pattern.compile("\\b(from|into|update|table)\\s+(?:if (?:not )?exists )?([\\w.]+)");

    private SqlText() {}

    /** Returns the verb and the first table of a statement, such as {@code insert into event_journal}. */
    static String summary(String sql) {
        String code = COMMENT_OR_LITERAL.matcher(sql).replaceAll(" ").replace("\"", "").toLowerCase(Locale.ROOT);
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
