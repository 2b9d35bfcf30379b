package dev.heddle.aspects;

import dev.heddle.loading.Advises;
import dev.heddle.system.service.ServiceCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.IntPredicate;

/** Advice that leads a node's connections to the shared database, and puts the network between them. */
public aspect JdbcCalls {

    @Advises(value = {"org.h2.Driver", "org.postgresql.Driver"}, method = "connect")
    Connection around(String url) throws SQLException : args(url, *)
            && (execution(Connection org.h2.Drive*.connect(..))
                    || execution(Connection org.postgresql.Drive*.connect(..))) {
        return ServiceCalls.hasDatabase(url) ? ServiceCalls.connect(url) : proceed(url);
    }

    /** Redirects H2's data source, which bypasses its driver. */
    @Advises(value = "org.h2.jdbcx.JdbcDataSource", method = {"getConnection", "getURL"})
    Connection around(Object source) throws SQLException :
            execution(Connection org.h2.jdbcx.JdbcDataSourc*.getConnection(..)) && this(source) {
        String url = ServiceCalls.urlOf(source);
        return ServiceCalls.hasDatabase(url) ? ServiceCalls.connect(url) : proceed(source);
    }

    /** Lets a transaction time out while another one waits for it. */
    @Advises(value = "org.h2.mvstore.tx.Transaction", method = "waitForThisToEnd", optional = true)
    boolean around(int millis) : execution(boolean org.h2.mvstore.tx.Transactio*.waitForThisToEnd(..))
            && args(millis, ..) {
        return ServiceCalls.awaitLock(millis, new IntPredicate() {
            @Override
            public boolean test(int partMillis) {
                return proceed(partMillis);
            }
        });
    }

    /** Repeats an upsert that has lost the race for its key. */
    @Advises(value = "org.h2.command.Command", method = {"executeUpdate", "executeQuery"})
    Object around(Object command) : this(command) && (execution(* org.h2.command.Comman*.executeUpdate(..))
            || execution(* org.h2.command.Comman*.executeQuery(..))) {
        for (int attempts = 1;; attempts++) {
            try {
                return proceed(command);
            } catch (RuntimeException e) {
                if (!ServiceCalls.repeatsUpsert(command, e, attempts)) {
                    throw e;
                }
            }
        }
    }

    /** Slows the busy loop in which H2 waits for another transaction. */
    @Advises(value = "org.h2.command.Command", method = "filterConcurrentUpdate", optional = true)
    after() returning : execution(* org.h2.command.Comman*.filterConcurrentUpdate(..)) {
        ServiceCalls.awaitOtherTransaction();
    }
}
