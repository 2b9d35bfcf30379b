package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaiversTest {
    @ParameterizedTest
    @EnumSource
    void aTypeCoversAllItsSubjects(ObligationType type) {
        Waivers waivers = new Waivers(List.of(type.id()));

        for (ObligationType other : ObligationType.values()) {
            assertEquals(other == type, waivers.cover(other, ""));
            assertEquals(other == type, waivers.cover(other, "n1"));
        }
    }

    @Test
    void aNameCoversOnlyItsOwnSubject() {
        Waivers waivers = new Waivers(List.of("started:n1"));

        assertTrue(waivers.cover(ObligationType.STARTED, "n1"));
        assertFalse(waivers.cover(ObligationType.STARTED, "n10"));
        assertFalse(waivers.cover(ObligationType.STARTED, ""));
        assertFalse(waivers.cover(ObligationType.SESSIONS, "n1"));
    }

    @Test
    void aSubjectMayContainAColon() {
        assertTrue(new Waivers(List.of("swept:n* -> db: get")).cover(ObligationType.SWEPT, "n* -> db: get"));
    }

    @Test
    void waiversAddUp() {
        assertFalse(Waivers.NONE.cover(ObligationType.FAULT_ACTED, ""));
        assertEquals(new Waivers(List.of("fault-acted", "swept")),
                Waivers.NONE.plus(List.of("fault-acted")).plus(List.of("swept")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "FAULT_ACTED", "serve:GET /", ":n1"})
    void anUnknownTypeIsRejectedWithTheKnownOnes(String name) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> Waivers.NONE.plus(List.of(name))).getMessage();

        assertTrue(message.startsWith("cannot waive the unknown obligation '" + name
                + "'; use TYPE or TYPE:SUBJECT (types: completed, ready, "), message);
    }

    @Test
    void theAdviceIsCodeForTheScenario() {
        assertEquals("to pass without this evidence, add .waives(\"served:GET /\", \"swept\") to the scenario",
                Waivers.advice(List.of("served:GET /", "swept")));
    }
}
