package dev.heddle.aspects;

import dev.heddle.harness.world.log.QueuedRequests;
import dev.heddle.loading.Advises;

/** Advice that records the source lines of statements for the asynchronous PostgreSQL drivers, R2DBC and Vert.x. */
public aspect ReactiveSqlCalls {

    @Advises(value = "io.r2dbc.postgresql.PostgresqlConnection", method = "createStatement", optional = true)
    before(String sql) : execution(* io.r2dbc.postgresql.PostgresqlConnectio*.createStatement(String)) && args(sql) {
        QueuedRequests.queued(sql);
    }

    @Advises(value = "io.r2dbc.postgresql.PostgresqlConnection", method = "commitTransaction", optional = true)
    before() : execution(* io.r2dbc.postgresql.PostgresqlConnectio*.commitTransaction()) {
        QueuedRequests.queued("COMMIT");
    }

    @Advises(value = "io.vertx.sqlclient.impl.SqlClientBase", method = {"query", "preparedQuery"}, optional = true)
    before(String sql) : (execution(* io.vertx.sqlclient.impl.SqlClientBas*.query(String))
            || execution(* io.vertx.sqlclient.impl.SqlClientBas*.preparedQuery(String, *))) && args(sql, ..) {
        QueuedRequests.queued(sql);
    }
}
