package dev.heddle.api.service;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translations of the syntax that the journals need, and that H2 lacks even in its mode for PostgreSQL. */
final class PostgresSyntax {

    static final String LITERAL_OR_COMMENT = "'[^']*+'|--[^\\n]*+|/\\*.*?\\*/";
    private static final Pattern CONCURRENT_INDEX = code("INDEX\\s+CONCURRENTLY\\b");
    private static final Pattern SEQUENCE_OF_COLUMN = code("pg_get_serial_sequence\\('([^']+)',\\s*'([^']+)'\\)");
    private static final Pattern TABLE =
            code("CREATE\\s+TABLE\\s+(?:IF\\s+NOT\\s+EXISTS\\s+)?([\\w.\"]+)(?:" + LITERAL_OR_COMMENT + "|[^;])*+");
    private static final Pattern SERIAL_COLUMN = code("([\\w\"]+)\\s+(BIG|SMALL|)SERIAL\\b");
    private static final Pattern UNIQUE_INDEX =
            code("CREATE\\s+UNIQUE\\s+INDEX\\s[^;(]*?\\bON\\s+([\\w.\"]+)\\s*(\\([\\w\"]+\\))(?=\\s*(;|$))");
    private static final Pattern DEFINITION = Pattern.compile("\\b(create|alter)\\s");
    private static final Pattern CLOCK = code("(transaction|statement)_timestamp\\(\\)");
    private static final String AMOUNT = "'(\\d+) *(microsecond|millisecond|second|minute|hour|day)s?'";
    private static final Pattern INTERVAL = code("interval\\s*" + AMOUNT);
    private static final Pattern CAST_TO_INTERVAL = Pattern.compile("(?i)(?<!')(" + AMOUNT + ")::interval\\b");

    private static final Pattern SHORT_TIMESTAMP = code("timestamptz\\b(\\s*\\(\\d\\))?");
    /** The type {@code json} is recognized by its place, because columns often have that name. */
    private static final Pattern JSON_TYPE = code("(?:jsonb\\b|(?<=::)json\\b|(AS\\s+)json(?=\\s*\\)))");
    private static final Pattern JSON_COLUMN =
            code("(?!(?:SELECT|COLUMN|ADD|DROP|EXISTS|SET|WHERE|AND|OR|AS|TO)\\b)([\\w\"]+\\s+)json\\b");

    private PostgresSyntax() {}

    static String translate(String sql) {
        String lower = sql.toLowerCase(Locale.ROOT);
        String result = lower.contains("serial") || lower.contains("index") ? definitions(sql) : sql;
        if (lower.contains("json") || lower.contains("timestamptz")) {
            result = types(result, DEFINITION.matcher(lower).find());
        }
        if (lower.contains("interval")) {
            result = replace(CAST_TO_INTERVAL.matcher(result).replaceAll("interval $1"), INTERVAL,
                    PostgresSyntax::interval);
        }
        // The session sets these variables only for statements that name the functions, so a table cannot use them.
        if (lower.contains("_timestamp()") && !DEFINITION.matcher(lower).find()) {
            result = replace(result, CLOCK, call -> "CAST(@" + call.group(2) + "_start AS TIMESTAMP WITH TIME ZONE)");
        }
        return lower.contains("conflict") || lower.contains("returning") ? PostgresWrites.translate(result) : result;
    }

    /** Stores JSON as text, because H2 would turn the text of a document into one JSON string. */
    private static String types(String sql, boolean isDefinition) {
        String result = replace(sql, SHORT_TIMESTAMP,
                type -> "TIMESTAMP" + Objects.toString(type.group(2), "") + " WITH TIME ZONE");
        result = replace(result, JSON_TYPE, type -> Objects.toString(type.group(2), "") + "VARCHAR");
        return isDefinition ? replace(result, JSON_COLUMN, column -> column.group(2) + "VARCHAR") : result;
    }

    private static String interval(MatchResult interval) {
        String unit = interval.group(3).toUpperCase(Locale.ROOT);
        int decimals = Map.of("MICROSECOND", 6, "MILLISECOND", 3).getOrDefault(unit, 0);
        return "INTERVAL '%s' %s".formatted(new BigDecimal(interval.group(2)).movePointLeft(decimals).toPlainString(),
                decimals > 0 ? "SECOND" : unit);
    }

    private static String definitions(String sql) {
        String result = replace(sql, CONCURRENT_INDEX, index -> "INDEX");
        result = replace(result, SEQUENCE_OF_COLUMN, call -> "'" + sequence(call.group(2), call.group(3)) + "'");
        // In H2, a foreign key can refer to a unique constraint, but not to a unique index.
        result = replace(result, UNIQUE_INDEX,
                index -> index.group() + "; ALTER TABLE " + index.group(2) + " ADD UNIQUE " + index.group(3));
        return replace(result, TABLE, PostgresSyntax::withSequences);
    }

    /** Gives each serial column a sequence with PostgreSQL's name. H2 hides the sequences of its own serial columns. */
    private static String withSequences(MatchResult table) {
        StringBuilder sequences = new StringBuilder();
        String definition = replace(table.group(), SERIAL_COLUMN, column -> {
            String name = sequence(table.group(2), column.group(2));
            sequences.append("CREATE SEQUENCE IF NOT EXISTS ").append(name).append("; ");
            return "%s %sINT DEFAULT NEXT VALUE FOR %s".formatted(column.group(2), column.group(3), name);
        });
        return sequences + definition;
    }

    private static String sequence(String table, String column) {
        return (table + "_" + column + "_seq").replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /** Returns a pattern for {@link #replace}. Its first group matches the literals and comments to skip. */
    static Pattern code(String regex) {
        return Pattern.compile("(" + LITERAL_OR_COMMENT + ")|(?<!\\w)" + regex,
                Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    static String replace(String sql, Pattern code, Function<MatchResult, String> replacement) {
        return code.matcher(sql).replaceAll(
                match -> Matcher.quoteReplacement(match.group(1) != null ? match.group() : replacement.apply(match)));
    }
}
