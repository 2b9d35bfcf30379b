package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.strategy.Strategies;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultTest {
    @Test
    void hasTheFaultsOfTheEngine() {
        assertEquals(Faults.ALL.stream().map(FaultKind::id).sorted().toList(),
                Stream.of(Fault.values()).map(Fault::toString).sorted().toList());
    }

    @Test
    void theEngineKnowsEachKindOfEvent() {
        assertEquals(List.of(),
                Stream.of(EventKind.values()).filter(kind -> !Strategies.moves().contains(kind.toString())).toList());
    }
}
