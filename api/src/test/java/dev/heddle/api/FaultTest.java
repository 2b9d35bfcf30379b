package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultTest {
    @Test
    void hasTheFaultsOfTheEngine() {
        assertEquals(Faults.ALL.stream().map(FaultKind::id).sorted().toList(),
                Stream.of(Fault.values()).map(Fault::toString).sorted().toList());
    }
}
