package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.MoveNames;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultTest {
    @Test
    void theEngineKnowsEachFault() {
        List<String> known = Faults.ids(Faults.ALL);
        assertEquals(List.of(), Stream.of(Fault.values()).filter(fault -> !known.contains(fault.toString())).toList());
    }

    /** Otherwise {@link Fault#common} would silently omit the fault. */
    @Test
    void eachCommonFaultHasAConstant() {
        List<String> constants = Stream.of(Fault.values()).map(Fault::toString).toList();
        assertEquals(List.of(), Stream.of(NetworkKind.values()).flatMap(network -> Faults.of(network).stream())
                .map(FaultKind::id).filter(id -> !constants.contains(id)).toList());
    }

    @Test
    void theEngineKnowsEachKindOfEvent() {
        assertEquals(List.of(),
                Stream.of(EventKind.values()).filter(kind -> !MoveNames.all().contains(kind.toString())).toList());
    }
}
