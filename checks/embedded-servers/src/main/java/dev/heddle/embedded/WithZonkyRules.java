package dev.heddle.embedded;

import static org.junit.Assert.assertEquals;

import io.zonky.test.db.postgres.junit.EmbeddedPostgresRules;
import io.zonky.test.db.postgres.junit.PreparedDbRule;
import io.zonky.test.db.postgres.junit.SingleInstancePostgresRule;
import java.sql.SQLException;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;

/** A JUnit 4 test with zonky's embedded PostgreSQL that must pass. */
public class WithZonkyRules {
    @ClassRule
    public static final SingleInstancePostgresRule SINGLE = EmbeddedPostgresRules.singleInstance();

    @Rule
    public final PreparedDbRule prepared = EmbeddedPostgresRules.preparedDatabase(WithZonky.STOCK);

    @Test
    public void rules() throws SQLException {
        assertEquals("1", WithZonky.value(SINGLE.getEmbeddedPostgres().getPostgresDatabase(), "SELECT 1"));
        assertEquals("3", WithZonky.value(prepared.getTestDatabase(), "TABLE stock"));
    }
}
