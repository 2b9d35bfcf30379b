package dev.heddle.aspects;

import dev.heddle.jdbc.H2Server;
import dev.heddle.loading.Advises;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/** Advice that redirects a node's connections to the shared H2 database, through the simulated network. */
public aspect JdbcCalls {

    @Advises(value = "org.h2.Driver", method = "connect")
    Connection around(String url) throws SQLException :
            execution(Connection org.h2.Drive*.connect(..)) && args(url, *) {
        return H2Server.hasDatabase(url) ? H2Server.connect(url) : proceed(url);
    }

    /** Redirects H2's data source, which bypasses its driver. */
    @Advises(value = "org.h2.jdbcx.JdbcDataSource", method = {"getConnection", "getURL"})
    Connection around(Object source) throws SQLException :
            execution(Connection org.h2.jdbcx.JdbcDataSourc*.getConnection(..)) && this(source) {
        String url = H2Server.urlOf(source);
        return H2Server.hasDatabase(url) ? H2Server.connect(url) : proceed(source);
    }

    /** Gives the shared database its own clock. Its code runs on the calling node, whose clock may be skewed. */
    @Advises(value = {"org.h2.engine.SessionLocal", "org.h2.util.DateTimeUtils"}, method = "currentTimestamp",
            optional = true)
    Instant around() : call(Instant Instant.now())
            && (within(org.h2.engine.SessionLoca*) || within(org.h2.util.DateTimeUtil*)) {
        return H2Server.sharesDatabase() ? H2Server.databaseTime() : proceed();
    }

    /** Slows the busy loop in which H2 waits for another transaction. */
    @Advises(value = "org.h2.command.Command", method = "filterConcurrentUpdate", optional = true)
    after() returning : execution(* org.h2.command.Comman*.filterConcurrentUpdate(..)) {
        H2Server.awaitOtherTransaction();
    }
}
