package dev.heddle.api.service;

import dev.heddle.api.internal.SharedDatabases.SqlDialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translations of {@code RETURNING}, and of {@code ON CONFLICT (…)} for one row. H2 rejects all other forms. */
final class PostgresWrites {

    private static final String TARGET = "(?<table>(?:[\\w\"]+\\.)?(?<name>[\\w\"]+))(?:\\s+AS\\s+(?<alias>\\w+))?";
    private static final Pattern RETURNING = Pattern.compile("(?is)\\s*(?<write>(?:INSERT\\s+INTO|UPDATE"
            + "|(?<delete>DELETE)\\s+FROM)\\s+" + TARGET + ".*)\\bRETURNING\\b(?<results>.*)");
    private static final Pattern UPSERT = Pattern.compile("(?is)\\s*INSERT\\s+INTO\\s+" + TARGET
            + "\\s*\\((?<columns>_+)\\)\\s*VALUES\\s*\\((?<values>_+)\\)\\s*ON\\s+CONFLICT\\s*\\((?<keys>_+)\\)"
            + "\\s*DO\\s+(?:NOTHING\\s*|UPDATE\\s+SET\\b(?<changes>.*?)(?:\\bWHERE\\b(?<condition>.*))?)");
    private static final Pattern TEXT = Pattern.compile(PostgresSyntax.LITERAL_OR_COMMENT, Pattern.DOTALL);
    private static final Pattern PARAMETER = Pattern.compile("('[^']*+')|\\?(?!\\d)");
    private static final Pattern EXCLUDED = PostgresSyntax.code("\"?excluded\"?\\.([\\w\"]+)");

    private PostgresWrites() {}

    static String translate(String sql) {
        return split(sql, ';').stream().map(PostgresWrites::statement).collect(Collectors.joining(";"));
    }

    private static String statement(String sql) {
        // The translation repeats and reorders parameters, so it needs their numbers.
        AtomicInteger count = new AtomicInteger();
        String numbered = PostgresSyntax.replace(TEXT.matcher(sql).replaceAll(
                text -> text.group().startsWith("'") ? "$0" : " "), PARAMETER, mark -> "?" + count.incrementAndGet());
        String result = rewrite(numbered, RETURNING, PostgresWrites::returning);
        result = rewrite(result, UPSERT, PostgresWrites::upsert);
        return result.equals(numbered) ? sql : result;
    }

    private static String returning(UnaryOperator<String> parts) {
        return "SELECT %s FROM %s TABLE (%s) %s".formatted(parts.apply("results"),
                parts.apply("delete") == null ? "FINAL" : "OLD",
                rewrite(parts.apply("write"), UPSERT, PostgresWrites::upsert), alias(parts));
    }

    /** Returns an empty text if the statement needs the default value of a column. */
    private static String upsert(UnaryOperator<String> parts) {
        List<String> columns = split(parts.apply("columns"), ',').stream().map(PostgresWrites::name).toList();
        List<String> values = split(parts.apply("values"), ',');
        String sameKey = split(parts.apply("keys"), ',').stream().map(key -> key + " = excluded." + key.strip())
                .collect(Collectors.joining(" AND "));
        String condition = parts.apply("condition") == null ? "TRUE" : parts.apply("condition");
        // MERGE locks the existing row, which DO NOTHING must not do.
        String form = parts.apply("changes") == null
                ? "INSERT INTO %1$s (%2$s) SELECT %3$s WHERE NOT EXISTS (SELECT 1 FROM %1$s WHERE %4$s)"
                : "MERGE INTO %1$s %5$s USING DUAL ON (%4$s) WHEN MATCHED AND (%6$s) THEN UPDATE SET %7$s"
                        + " WHEN NOT MATCHED THEN INSERT (%2$s) VALUES (%3$s)";
        String sql = form.formatted(parts.apply("table"), parts.apply("columns"), parts.apply("values"), sameKey,
                alias(parts), condition, parts.apply("changes"));
        if (columns.size() != values.size() || EXCLUDED.matcher(sql).results()
                .anyMatch(column -> column.group(2) != null && !columns.contains(name(column.group(2))))) {
            return "";
        }
        return PostgresSyntax.replace(sql, EXCLUDED,
                column -> "(" + values.get(columns.indexOf(name(column.group(2)))) + ")") + SqlDialect.UPSERT_MARK;
    }

    private static String alias(UnaryOperator<String> parts) {
        return parts.apply(parts.apply("alias") == null ? "name" : "alias");
    }

    private static String name(String column) {
        return column.strip().replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Applies a rule to the named parts of a statement whose outline matches. A rule returns an empty text to decline.
     */
    private static String rewrite(String sql, Pattern pattern, Function<UnaryOperator<String>, String> rule) {
        Matcher match = pattern.matcher(outline(sql));
        String result = match.matches()
                ? rule.apply(part -> match.start(part) < 0 ? null : sql.substring(match.start(part), match.end(part)))
                : "";
        return result.isEmpty() ? sql : result;
    }

    private static List<String> split(String sql, char separator) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (String part : outline(sql).split(String.valueOf(separator), -1)) {
            parts.add(sql.substring(start, start + part.length()));
            start += part.length() + 1;
        }
        return parts;
    }

    /** Returns a text of the same length, without literals and comments, and with underscores within all brackets. */
    private static String outline(String sql) {
        char[] outline = TEXT.matcher(sql).replaceAll(text -> "'".repeat(text.group().length())).toCharArray();
        int depth = 0;
        for (int i = 0; i < outline.length; i++) {
            char next = outline[i];
            depth -= next == ')' || next == ']' ? 1 : 0;
            outline[i] = depth > 0 ? '_' : next;
            depth += next == '(' || next == '[' ? 1 : 0;
        }
        return new String(outline);
    }
}
