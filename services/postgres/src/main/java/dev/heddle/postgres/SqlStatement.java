package dev.heddle.postgres;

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
        return '"' + Excerpt.ofValue(PARAMETER.matcher(sql).replaceAll(parameter -> {
            int index = Integer.parseInt(parameter.group(1)) - 1;
            return Matcher.quoteReplacement(index < values.size() ? values.get(index) : parameter.group());
        })) + '"';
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
