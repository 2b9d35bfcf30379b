package dev.heddle.harness.support.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.junit.jupiter.api.Test;

class ProgramRunTest {
    private static ProcessBuilder shell(String script) {
        return new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
    }

    @Test
    void hasTheExitCodeAndTheOutput() throws IOException {
        assertEquals(new ProgramRun(3, "é!\n"), ProgramRun.of(shell("cat; echo ! >&2; exit 3"), "é"));
    }

    @Test
    void theInputIsClosed() throws IOException {
        assertEquals(new ProgramRun(0, ""), ProgramRun.of(shell("cat")));
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() {
        ProcessBuilder slow = shell("exec sleep 600").redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Thread.currentThread().interrupt();

        assertThrows(InterruptedIOException.class, () -> ProgramRun.of(slow));
        assertTrue(Thread.interrupted());
    }
}
