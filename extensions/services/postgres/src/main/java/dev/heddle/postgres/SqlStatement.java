package dev.heddle.postgres;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import dev.heddle.jdbc.SqlText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A statement that a client has asked the server to run.
 *
 * @param bind the rest of the Bind message, which contains the parameters and the formats; null in the simple protocol
 * @param batch the number of earlier requests that the server answers with ReadyForQuery
 * @param site the application source line that sent the statement, if explanations are enabled
 */
record SqlStatement(ParsedSql parsed, ByteBuffer bind, int batch, Note.Site site) {
    private static final Pattern PARAMETER = Pattern.compile("\\$([1-9][0-9]{0,4})");
    /** Matches a long list of column names, which would push the values out of an explanation. */
    private static final Pattern COLUMNS = Pattern.compile("[A-Za-z_][\\w.]*+(, ?[A-Za-z_][\\w.]*+){4,}+");

    private static final Pattern STRING = Pattern.compile("'([^']*+)'");
    private static final Pattern WITH_CONDITION = Pattern.compile("(?is)(.*?)( where .*)");
    private static final int MAX_PROSE = 19;
    private static final int MAX_CONDITION = 160;

    /** The text of a statement, with the type OIDs that the client or the server specified for it. */
    static final class ParsedSql {
        final String sql;
        /** The verb and the first table. */
        final String summary;
        List<Integer> parameterTypes = List.of();
        List<Integer> columnTypes = List.of();

        ParsedSql(String sql) {
            this.sql = sql;
            summary = SqlText.summary(sql);
        }
    }

    /** Returns the statement with its values, quoted and on one line. */
    String quoted() {
        List<String> values = bind == null ? List.of() : parameters();
        String sql = COLUMNS.matcher(parsed.sql.replace("\"", "").strip().replaceAll("\\s+", " ")).replaceAll("…");
        return '"' + shortened(PARAMETER.matcher(sql).replaceAll(parameter -> {
            int index = Integer.parseInt(parameter.group(1)) - 1;
            return Matcher.quoteReplacement(index < values.size() ? values.get(index) : parameter.group());
        })) + '"';
    }

    /** Cuts the prose and the times of a long statement first, and keeps its condition, which names the row. */
    static String shortened(String sql) {
        String masked = Secrets.mask(sql);
        if (Excerpt.ofValue(masked).equals(masked)) {
            return masked;
        }
        String brief = STRING.matcher(masked).replaceAll(string -> Matcher.quoteReplacement(
                string.group().contains(" ") ? "'" + Excerpt.of(string.group(1), MAX_PROSE) + "'" : string.group()));
        Matcher parts = WITH_CONDITION.matcher(brief);
        if (parts.matches()) {
            return Excerpt.ofValue(parts.group(1)) + Excerpt.of(parts.group(2), MAX_CONDITION);
        }
        return Excerpt.ofValue(brief);
    }

    private List<String> parameters() {
        WireMessage message = new WireMessage('B', bind.duplicate());
        return literals(parsed.parameterTypes, message.list(message.body()::getShort), message.values());
    }

    /** Returns the values of a row that this statement returned. */
    List<String> columns(WireMessage row) {
        List<Short> formats = List.of();
        if (bind != null) {
            WireMessage message = new WireMessage('B', bind.duplicate());
            message.list(message.body()::getShort);
            message.values();
            formats = message.list(message.body()::getShort);
        }
        return literals(parsed.columnTypes, formats, row.values());
    }

    /** @param formats 1 for binary; there may be one format for all values, or none for text */
    private static List<String> literals(List<Integer> types, List<Short> formats, List<byte[]> values) {
        return IntStream.range(0, values.size()).mapToObj(i -> SqlType.literal(i < types.size() ? types.get(i) : 0,
                !formats.isEmpty() && formats.get(Math.min(i, formats.size() - 1)) == 1, values.get(i))).toList();
    }
}
