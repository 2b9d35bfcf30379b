package dev.heddle.harness.world.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationLogTest {
    private final ApplicationLog log = new ApplicationLog();
    private ApplicationLog running;

    private List<String> texts() {
        return log.lines().stream().map(line -> line.level() + " " + line.text()).toList();
    }

    @Test
    void linesAreKeptOnlyWhileAnExecutionIsRecorded() {
        log.add("INFO", "unseen", null);
        log.record(true);
        log.add("INFO", "seen", new IllegalStateException("why"));
        assertEquals(List.of("INFO seen: java.lang.IllegalStateException: why"), texts());
        log.nextStep();
        assertEquals(List.of(), texts());
    }

    @Test
    void longPrintedLineDoesNotHideLaterLines() {
        log.record(true);
        log.print("OUT", "x".repeat(20_000));
        log.print("OUT", "next\n");
        assertEquals(List.of("OUT " + "x".repeat(10_000) + "… (length 20000)", "OUT next"), texts());
    }

    @Test
    void nondeterministicTextIsOmitted() {
        log.record(true);
        log.add("INFO", "com.example.Order@1f2e3d", null);
        assertEquals(List.of("INFO com.example.Order"), texts());
    }

    @Test
    void textOfTheApplicationDoesNotReachTheTerminal() {
        PrintStream terminal = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true));
        try {
            PrintedText.capture();
            log.record(true);
            ApplicationLog.locateBy(() -> running);
            running = log;
            System.out.print("two ");
            System.out.println("words");
            System.out.print("no end");
            running = null;
            System.out.print("ours");
        } finally {
            System.setOut(terminal);
        }
        assertNull(ApplicationLog.current());
        assertEquals(List.of("OUT two words", "OUT no end"), texts());
        assertEquals("ours", printed.toString());
    }
}
