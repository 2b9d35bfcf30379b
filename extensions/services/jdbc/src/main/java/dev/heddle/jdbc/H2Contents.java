package dev.heddle.jdbc;

import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.StoredPayloads;
import dev.heddle.extensions.trials.outcome.Fact;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The committed rows of an embedded H2 database, as the outcome of requests. */
public record H2Contents(Connection admin) implements OutcomeSource {

    private static final String COLUMNS = "SELECT C.TABLE_NAME, COLUMN_NAME, IS_IDENTITY FROM"
            + " INFORMATION_SCHEMA.COLUMNS C JOIN INFORMATION_SCHEMA.TABLES T ON C.TABLE_NAME = T.TABLE_NAME AND"
            + " C.TABLE_SCHEMA = T.TABLE_SCHEMA WHERE C.TABLE_SCHEMA = CURRENT_SCHEMA AND TABLE_TYPE = 'BASE TABLE'"
            + " ORDER BY C.TABLE_NAME, ORDINAL_POSITION";

    /** Selects the quoted name of each sequence that is far from its end, and the number of values to skip. */
    private static final String SEQUENCES = "SELECT QUOTE_IDENT(SEQUENCE_SCHEMA) || '.' || QUOTE_IDENT(SEQUENCE_NAME),"
            + " 100 * ROW_NUMBER() OVER (ORDER BY SEQUENCE_SCHEMA, SEQUENCE_NAME) AS SKIPPED"
            + " FROM INFORMATION_SCHEMA.SEQUENCES"
            + " QUALIFY BASE_VALUE + 2.0 * SKIPPED * INCREMENT BETWEEN MINIMUM_VALUE AND MAXIMUM_VALUE";

    private record Column(String name, boolean generated) {}

    @Override
    public List<Fact> facts(StoredPayloads payloads) {
        Map<String, List<Column>> tables = new TreeMap<>();
        for (List<Object> row : H2Server.rows(admin, COLUMNS)) {
            tables.computeIfAbsent(row.get(0).toString(), first -> new ArrayList<>())
                    .add(new Column(row.get(1).toString().toLowerCase(Locale.ROOT), row.get(2).equals("YES")));
        }
        return tables.keySet().stream().flatMap(table -> factsOf(table, tables.get(table), payloads)).toList();
    }

    private Stream<Fact> factsOf(String table, List<Column> columns, StoredPayloads payloads) {
        Set<String> generated =
                columns.stream().filter(Column::generated).map(Column::name).collect(Collectors.toSet());
        return H2Server.rows(admin, "SELECT * FROM \"" + table + '"').stream().flatMap(row -> {
            Map<String, Object> document = new TreeMap<>();
            for (int i = 0; i < columns.size(); i++) {
                document.put(columns.get(i).name, plain(row.get(i)));
            }
            return payloads.ofRow(table.toLowerCase(Locale.ROOT), document, generated).stream();
        });
    }

    /** Returns a value in the form that it has in PostgreSQL's JSON. */
    private static Object plain(Object value) {
        if (value instanceof byte[] bytes) {
            return "\\x" + HexFormat.of().formatHex(bytes);
        }
        return value == null || value instanceof Number || value instanceof Boolean ? value : value.toString();
    }

    @Override
    public Optional<BooleanSupplier> checkpoint() {
        return Optional.empty();
    }

    @Override
    public void advanceSequences() {
        for (List<Object> sequence : H2Server.rows(admin, SEQUENCES)) {
            H2Server.rows(admin,
                    "SELECT NEXT VALUE FOR " + sequence.get(0) + " FROM SYSTEM_RANGE(1, " + sequence.get(1) + ")");
        }
    }
}
