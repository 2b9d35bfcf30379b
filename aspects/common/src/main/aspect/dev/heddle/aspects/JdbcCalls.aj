package dev.heddle.aspects;

import dev.heddle.loading.Advises;
import dev.heddle.system.service.ServiceCalls;
import java.sql.Connection;
import java.sql.SQLException;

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

    /** Slows the busy loop in which H2 waits for another transaction. */
    @Advises(value = "org.h2.command.Command", method = "filterConcurrentUpdate", optional = true)
    after() returning : execution(* org.h2.command.Comman*.filterConcurrentUpdate(..)) {
        ServiceCalls.awaitOtherTransaction();
    }
}
