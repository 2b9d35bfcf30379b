package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A test that Heddle can run, beside one that it cannot. */
class PartlyUnsupported {
    @Test
    void adds() {
        assertEquals(2, Math.addExact(1, 1));
    }

    @Test
    void startsAProgram() throws Exception {
        assertEquals(0, new ProcessBuilder("true").start().waitFor());
    }
}
