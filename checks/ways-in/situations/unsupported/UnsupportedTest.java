import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Both tests pass without Heddle. */
class UnsupportedTest {
    @Test
    void startsAProgram() throws Exception {
        assertEquals(0, new ProcessBuilder("true").start().waitFor());
    }

    @Test
    void adds() {
        assertEquals(2, 1 + 1);
    }
}
