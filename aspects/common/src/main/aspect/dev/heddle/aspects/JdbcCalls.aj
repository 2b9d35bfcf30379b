package dev.heddle.aspects;

import dev.heddle.loading.Advises;
import dev.heddle.system.service.ServiceCalls;
import java.sql.Connection;

/** Advice that puts the network between a node and the shared database. */
public aspect JdbcCalls {

    @Advises(value = {"org.h2.Driver", "org.h2.jdbcx.JdbcDataSource"}, method = {})
    Connection around() : execution(Connection org.h2.Drive*.connect(..))
            || execution(Connection org.h2.jdbcx.JdbcDataSourc*.getConnection(..)) {
        Connection real = proceed();
        return real == null ? null : ServiceCalls.connected(real);
    }
}
