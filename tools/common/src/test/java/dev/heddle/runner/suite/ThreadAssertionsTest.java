package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Assertions that fail outside of a test's own thread. */
@Tag("long")
class ThreadAssertionsTest {
    private static final String PACKAGE = "dev.heddle.awkward.threads.";

    @TempDir
    private Path directory;

    private Path list() {
        return directory.resolve("list.txt");
    }

    private List<TestVerdict> run(String name, List<String> tests, boolean writes) throws ClassNotFoundException {
        Map<String, String> settings = Map.of("heddle.jobs", "1", "heddle.accept", list().toString(),
                "heddle.writeAccepted", String.valueOf(writes));
        return EmbeddedSuite.simulate(Class.forName(PACKAGE + name), tests, 12, settings::get);
    }

    @Test
    void anAssertionFailsItsOwnTestUnlessThatSeesIt() throws Exception {
        Files.createFile(list());
        List<TestVerdict> verdicts = run("AssertsElsewhere", List.of(), false);

        assertEquals(20, verdicts.size());
        for (TestVerdict verdict : verdicts) {
            boolean isFlaky = List.of("losesItInSomeSchedules", "losesItBesideAQuestion").contains(verdict.test());
            Status ofLoser = isFlaky ? Status.FLAKY : Status.FAILED;
            assertEquals(verdict.test().matches("(?i).*loses.*") ? ofLoser : Status.PASSED, verdict.status(),
                    verdict::toString);
            assertFalse(verdict.details().toString().contains("It also fails"), verdict::toString);
        }
    }

    @Test
    void whatACorrectTestMightLeaveInAFutureIsAtMostAQuestion() throws Exception {
        Files.createFile(list());
        List<TestVerdict> verdicts = run("UnreadFutures", List.of(), false);

        assertEquals(20, verdicts.size());
        for (TestVerdict verdict : verdicts) {
            assertEquals(verdict.test().startsWith("asks") ? Status.INCONCLUSIVE : Status.PASSED, verdict.status(),
                    verdict::toString);
        }
        assertTrue(verdicts.toString().contains(
                ".accepts(\"unread-future with NumberFormatException at UnreadFutures.asksAboutAnException+0\")"));
    }

    @Test
    void anAcceptedQuestionDoesNotHideAnAssertionInTheSameLine() throws Exception {
        String test = "losesItBesideAQuestion";
        Files.writeString(list(), ".accepts(\"thread-died with NullPointerException at AssertsElsewhere." + test
                + "+2\") // " + PACKAGE + "AssertsElsewhere#" + test);

        assertEquals(Status.FLAKY, run("AssertsElsewhere", List.of(test), false).get(0).status());
    }

    @Test
    void anAcceptedAssertionIsKnownUntilItIsFixedAndItsQuestionStaysAccepted() throws Exception {
        run("GetsFixed", List.of("before"), true);
        assertEquals(Status.KNOWN, run("GetsFixed", List.of("before"), false).get(0).status());

        Files.writeString(list(), Files.readString(list()).replace("before", "after"));
        assertEquals(Status.FIXED, run("GetsFixed", List.of("after"), true).get(0).status());
        assertFalse(Files.readString(list()).contains("AssertionFailedError"));
        assertTrue(Files.readString(list()).contains("thread-died with NumberFormatException"));
        assertEquals(Status.PASSED, run("GetsFixed", List.of("after"), false).get(0).status());
    }

    @Test
    void anAssertionThatAlwaysFailsCannotBeAccepted() throws Exception {
        String test = "losesItInASharedPool";
        Files.createFile(list());
        TestVerdict failed = run("AssertsElsewhere", List.of(test), false).get(0);
        assertFalse(failed.details().toString().contains(".accepts("), failed::toString);

        Files.writeString(list(), new AcceptingLine(failed.name(),
                failed.executions().signatures().iterator().next()).toString());
        assertEquals(Status.FAILED, run("AssertsElsewhere", List.of(test), false).get(0).status());
    }

    @Test
    void aReplayFailsForEachAssertionThatItSees() throws Exception {
        Files.createFile(list());
        List<String> tests = List.of("losesItInACompletableFuture", "losesItInASharedPool");
        String saved = Files.readString(run("AssertsElsewhere", tests, false).get(1).files().schedule());
        Path moved = Files.writeString(directory.resolve("moved.schedule"),
                saved.replaceAll("\\.java:\\d+", ".java:1"));

        List<TestVerdict> replayed = EmbeddedSuite.simulate(Class.forName(PACKAGE + "AssertsElsewhere"), List.of(), 1,
                Map.of("heddle.schedule", moved.toString())::get);

        assertEquals(tests, replayed.stream().filter(TestVerdict::isFailure).map(TestVerdict::test).toList());
    }

    @Test
    void aKnownFailureDoesNotHideAQuestion() throws Exception {
        run("GetsFixed", List.of("before"), true);
        Files.writeString(list(), Files.readString(list()).replaceFirst("  fails with thread-died.*\n", ""));

        assertEquals(Status.INCONCLUSIVE, run("GetsFixed", List.of("before"), false).get(0).status());
    }
}
