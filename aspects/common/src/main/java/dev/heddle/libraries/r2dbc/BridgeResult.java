package dev.heddle.libraries.r2dbc;

import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The result of an R2DBC statement. */
record BridgeResult(Mono<Long> count, Flux<Row> rows) implements Result {

    static Result of(PreparedStatement executed) throws SQLException {
        ResultSet table = executed.getResultSet();
        List<Row> rows = new ArrayList<>();
        while (table != null && table.next()) {
            rows.add(new BridgeRow(table, table.getRow()));
        }
        long count = table == null ? executed.getUpdateCount() : rows.size();
        return new BridgeResult(Mono.just(count), Flux.fromIterable(rows));
    }

    @Override
    public Publisher<Long> getRowsUpdated() {
        return count;
    }

    @Override
    public <T> Publisher<T> map(BiFunction<Row, RowMetadata, ? extends T> mapping) {
        return rows.map(row -> mapping.apply(row, row.getMetadata()));
    }

    @Override
    public Result filter(Predicate<Segment> filter) {
        throw BridgeErrors.unsupported("Result.filter");
    }

    @Override
    public <T> Publisher<T> flatMap(Function<Segment, ? extends Publisher<? extends T>> mapping) {
        throw BridgeErrors.unsupported("Result.flatMap");
    }
}
