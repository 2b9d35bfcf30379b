package dev.heddle.akka.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreOutagesTest {

    @ParameterizedTest
    @CsvSource({"08006, OUTAGE", "57P01, OUTAGE", "53300, OUTAGE", "57014, OUTAGE", "25P03, OUTAGE", ", OUTAGE",
        "23505, DUPLICATE_KEY", "40P01, DEADLOCK", "22001,"})
    void tellsAnOutageFromAFailureThatABugCanCause(String state, StoreOutages.Kind kind) {
        assertEquals(Optional.ofNullable(kind), StoreOutages.kindOf(new RuntimeException(new SQLException("", state))));
    }
}
