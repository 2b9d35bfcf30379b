package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Reset;
import dev.heddle.harness.run.replay.Renaming;
import dev.heddle.harness.schedule.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventShapeTest {
    private static Event event(String line) {
        return Faults.VOCABULARY.parse(line);
    }

    @Test
    void aBootIsADeliveryAndAnExternal() {
        assertEquals(2, EventShape.weight(event("boot n1")));
        assertEquals(1, EventShape.weight(event("crash n1")));
        assertEquals(1, EventShape.weight(event("fire n1 T #1")));
    }

    @Test
    void onlyWholeNamesAreReplacedInTexts() {
        assertEquals(
                event("deliver n2 -> n1/w Vote{for=n2, of=n10 n1x an1} #3"),
                Renaming.of(Map.of("n1", "n2", "n2", "n1"))
                        .apply(event("deliver n1 -> n2/w Vote{for=n1, of=n10 n1x an1} #3")));
        assertEquals(event("partition n2 n1 | n3"), Renaming.of(Map.of("n1", "n2", "n2", "n1"))
                .apply(event("partition n1 n2 | n3")));
    }

    @Test
    void faultsOfTheAllowedKindsCanBePutIn() {
        assertEquals(
                Set.of(List.of(event("reset n1 -> n2")), List.of(event("reset n2 -> n1")), List.of(event("crash n1")),
                        List.of(event("crash n2"))),
                Set.copyOf(EventShape.insertions(List.of("n1", "n2"),
                        Faults.moves(Set.of(Reset.KIND, Crash.KIND), Map.of("recover", 0.0)))));
        assertEquals(
                Set.of(List.of(event("crash n1")), List.of(event("recover n1")),
                        List.of(event("crash n1"), event("recover n1"))),
                Set.copyOf(EventShape.insertions(List.of("n1"), Faults.moves(Set.of(Crash.KIND), Map.of()))));
        assertEquals(List.of(), EventShape.insertions(List.of("n1"), Set.of()));
    }

    @Test
    void theKindOfAMessageEndsWhereItsContentsBegin() {
        assertEquals("Vote", EventShape.kind("Vote{term=1}"));
        assertEquals("append", EventShape.kind("append w7"));
        assertEquals("Some", EventShape.kind("Some(3)"));
        assertEquals("Vote", EventShape.kind("Vote[transaction=t3, yes=true]"));
        assertEquals("Plain", EventShape.kind("Plain"));
    }

    @Test
    void onlyCommandsHaveAClient() {
        assertEquals("c1", EventShape.client(event("command c1 -> n1 append w7")));
        assertNull(EventShape.client(event("boot n1")));
    }
}
