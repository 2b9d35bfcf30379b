package dev.heddle.libraries.r2dbc;

import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An R2DBC statement. Each set of parameters is one exchange with the database, and has its own result. */
final class BridgeStatement implements Statement {
    private final BridgeConnection connection;
    private final String sql;
    private final List<Map<Integer, Object>> bindings = new ArrayList<>();

    BridgeStatement(BridgeConnection connection, String sql) {
        this.connection = connection;
        this.sql = sql;
        add();
    }

    @Override
    public Statement add() {
        bindings.add(new TreeMap<>());
        return this;
    }

    @Override
    public Statement bind(int index, Object value) {
        if (value == null) {
            throw new IllegalArgumentException("the parameter at index " + index + " is null; use bindNull");
        } else if (!(value instanceof Serializable) || !value.getClass().getPackageName().startsWith("java.")) {
            throw BridgeErrors.unsupported("a parameter of the type " + value.getClass().getTypeName());
        }
        return set(index, value);
    }

    @Override
    public Statement bind(String name, Object value) {
        return bind(index(name), value);
    }

    @Override
    public Statement bindNull(int index, Class<?> type) {
        return set(index, null);
    }

    @Override
    public Statement bindNull(String name, Class<?> type) {
        return set(index(name), null);
    }

    private Statement set(int index, Object value) {
        bindings.get(bindings.size() - 1).put(index, value);
        return this;
    }

    private static int index(String name) {
        if (!name.matches("\\$\\d+")) {
            throw new NoSuchElementException("unknown parameter '" + name + "'; use a name such as $1");
        }
        return Integer.parseInt(name.substring(1)) - 1;
    }

    @Override
    public Statement returnGeneratedValues(String... columns) {
        throw BridgeErrors.unsupported("returnGeneratedValues instead of RETURNING");
    }

    /** Runs the statement. As with the real driver, a failure shows only when its result is read. */
    @Override
    public Publisher<Result> execute() {
        return Flux.fromIterable(bindings).concatMap(parameters -> connection.execute(sql, parameters).onErrorResume(
                R2dbcException.class, e -> Mono.just(new BridgeResult(Mono.error(e), Flux.error(e)))));
    }
}
