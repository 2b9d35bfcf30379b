package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.embedded.EmbeddedSuite;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explanations of failures among plain threads. */
@Tag("long")
class ThreadDiagnosisTest {
    private void assertExplained(String className, String test, String pattern) throws ClassNotFoundException {
        Class<?> type = Class.forName("dev.heddle.awkward.threads." + className, false, getClass().getClassLoader());
        String text = String.join("\n", EmbeddedSuite.simulate(type, List.of(test), 20, key -> null).get(0).lines());
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(text).find(), text);
    }

    @Test
    void aDeadlockIsNamedHoweverTheTestFails() throws ClassNotFoundException {
        assertExplained("LockOrder", "hangs", "the test hangs.*deadlock: b waits for a at LockOrder.*a waits for b at");
        assertExplained("LockOrder", "timesOut", "deadlock: d waits for c at LockOrder.*c waits for d at");
        assertExplained("LockOrder", "hangs", "stack of b: LockOrder.*stack of a: LockOrder");
    }

    @Test
    void aThreadThatStartsLateIsNamed() throws ClassNotFoundException {
        assertExplained("LateThread", "expectsTheOrderOfStarts",
                "(\\d)\\. second starts.*\\d\\. first starts"
                        + ".*It passes if this happens before step \\1: first starts");
    }

    @Test
    void waitsWakeSpuriouslyOnlyOnRequest() throws ClassNotFoundException {
        Class<?> type = Class.forName("dev.heddle.awkward.threads.UnguardedWait");
        for (String allowed : List.of("true", "false")) {
            String text = String.join("\n", EmbeddedSuite.simulate(type, List.of("expectsAReply"), 10,
                    Map.of("heddle.spuriousWakeups", allowed, "heddle.seed", "1")::get).get(0).lines());
            assertEquals(Boolean.valueOf(allowed), text.contains("does not wake up spuriously at UnguardedWait"), text);
        }
    }

    @Test
    void aReadOfAHalfFilledMapIsShown() throws ClassNotFoundException {
        assertExplained("HalfFilled", "expectsAllEntriesOrNone", "is preempted.*in yield, calls size on prices");
    }

    @Test
    void aFileCanBeSeenBeforeItIsWritten() throws ClassNotFoundException {
        assertExplained("HalfWritten", "expectsTheOldOrTheNewText", "flaky.*writer.*is preempted");
    }
}
