package dev.heddle.akka.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreOutagesTest {

    @ParameterizedTest
    @CsvSource({"08006, true, 0", "57P01, true, 0", "53300, true, 1", "57014, true, 0", "25P03, true, 0",
        "23505, true, 1", ", true, 1", "22001, false, 0"})
    void listsADoubtfulFailureAsNotCovered(String state, boolean excused, int lines) {
        Set<Remark> remarks = new TreeSet<>();
        assertEquals(excused, StoreOutages.isOutage(new RuntimeException(new SQLException("", state)), remarks::add));
        assertEquals(lines, new Caveats(remarks).notCovered().size());
    }
}
