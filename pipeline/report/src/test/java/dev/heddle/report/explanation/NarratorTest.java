package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.minimizer.Tuning;
import dev.heddle.minimizer.engine.Racy;
import dev.heddle.minimizer.engine.Relay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The facts that explanations tell of toy targets. The checked-in {@code .explanation} files have the exact words. */
class NarratorTest {
    private static final String BOOT = "boot n1\nboot n2\n";
    private static final String LOST_UPDATE = """
            boot n1
            command c1 -> n1 add
            preempt n1 at Racy.java:7
            deliver c1 -> n1 add #1
            run n1 work#1
            run n1 resume at Racy.java:7#1
            """;

    private static Schedule schedule(Target target, String events) {
        Header header = Header.of("toy", target.nodes().size(), 1).withBugs(List.of("the-bug"))
                .withNetwork(events.contains("duplicate") ? NetworkKind.UDP : NetworkKind.FIFO)
                .withTiming(events.startsWith("at ") ? Timing.SIMULATED : Timing.ASYNCHRONOUS);
        return new Schedule(header, events.lines().map(Faults.VOCABULARY::parse).toList());
    }

    /** Returns the events in which n1 gets some commands. */
    private static String commands(String... texts) {
        return Stream.of(texts).map("command c1 -> n1 %1$s\ndeliver c1 -> n1 %1$s #1\n"::formatted)
                .collect(Collectors.joining());
    }

    private static Explanation explanation(Target target, String events) {
        return explanation(target, target, events);
    }

    private static Explanation explanation(Target target, Target withoutBug, String events) {
        Schedule schedule = schedule(target, events);
        try (Replayer own = new Replayer(target, target.invariants(), schedule.header());
                Replayer right = new Replayer(withoutBug, withoutBug.invariants(), schedule.header())) {
            Outcome outcome = own.strict(schedule, StepListener.NONE).outcome();
            return Narrator.tell(replays(own), replays(right), schedule,
                    assertInstanceOf(Outcome.Violated.class, outcome, outcome.toString()).violation(), Map.of(),
                    Narrator.Requester.UNINTERRUPTED);
        }
    }

    private static Replays replays(Replayer replayer) {
        return new TargetReplays(replayer.checker(), new Heartbeat());
    }

    /** Asserts that each pattern is found in a line of the explanation. */
    private static void assertTells(Explanation explanation, String... facts) {
        String text = String.join("\n", explanation.lines());
        for (String fact : facts) {
            assertTrue(Pattern.compile(fact).matcher(text).find(), fact + " is missing in\n" + text);
        }
    }

    private static void assertPassesIf(String condition, Explanation explanation) {
        assertTells(explanation, "It passes if .*" + condition + ".*\\z");
        assertFalse(explanation.passing().isEmpty());
    }

    @Test
    void tracesAValueBackThroughItsWriters() {
        Explanation explanation = explanation(Relay.of(2, 6), BOOT + commands("add 2", "add 3")
                + "deliver n1 -> n2 Sum{2} #1\ndeliver n1 -> n2 Sum{5} #1");
        assertTells(explanation, "^limit violated by n2", "4\\. n1 gets add 2 from c1.*sum from 0 to 2",
                "6\\. n1 .*sends Sum.5. to n2", "7\\. n2 .*sum from 0 to 2", "8\\. n2 .*sum from 2 to 7");
        assertNull(explanation.difference());
    }

    @Test
    void tellsAtMostSixteenSteps() {
        String[] additions = IntStream.rangeClosed(1, 40).mapToObj(n -> "add " + n).toArray(String[]::new);
        String crashes = "crash n2\nrecover n2\n".repeat(10);
        Explanation explanation =
                explanation(Relay.thatDoubles(2, 1640), Relay.of(2, 1640), BOOT + crashes + commands(additions));
        assertTrue(explanation.told().size() <= 16, explanation.lines().toString());
        assertTells(explanation, "n1 gets add 1 ", "n1 gets add 40 ");
    }

    @Test
    void foldsSimilarStepsAndMarksTheOmission() {
        String[] additions = IntStream.rangeClosed(1, 40).mapToObj(n -> "add " + n).toArray(String[]::new);
        Explanation explanation = explanation(Relay.of(2, 820), BOOT + commands(additions));
        long shown = explanation.told().stream().filter(line -> line.text().startsWith("n1 gets add")).count();
        assertTells(explanation, "gets add 39 .*\\[\\+" + (40 - shown) + " similar earlier]", "\n  … +\\d+\\. ");
    }

    @Test
    void neverFoldsTheEventsOfAShortSchedule() {
        String[] additions = IntStream.rangeClosed(1, 12).mapToObj(n -> "add " + n).toArray(String[]::new);
        Explanation explanation = explanation(Relay.of(2, 78), BOOT + commands(additions));
        assertEquals(12, explanation.told().stream().filter(line -> line.text().startsWith("n1 gets add")).count());
    }

    @Test
    void opensWithTheFaults() {
        Explanation explanation =
                explanation(Relay.of(2, 9), BOOT + "crash n2\nrecover n2\n".repeat(2) + commands("add 9"));
        assertEquals("  Trigger: n2 crashes (2 times)", explanation.lines().get(1));
    }

    @Test
    void opensWithAPreemption() {
        assertTells(explanation(new Racy(), LOST_UPDATE), "\n  Trigger: n1 is preempted at Racy.java:7\n");
    }

    @Test
    void doesNotSayThatItPassesWithoutItsOnlyRequest() {
        Explanation explanation = explanation(Relay.of(2, 5), BOOT + commands("add 5"));
        assertEquals(List.of(), explanation.ending());
        assertEquals(Optional.empty(), explanation.passCondition());
    }

    @Test
    void doesNotFoldARetryIntoItsFirstAttempt() {
        String[] noise = IntStream.rangeClosed(1, 11).mapToObj(n -> "add 1" + "x".repeat(n)).toArray(String[]::new);
        String retry = commands("publish 1", "lose", "publish 2", "add 1a", "add 1b", "add 1c");
        assertTells(explanation(Relay.of(2, 14), BOOT + commands(noise) + retry), "gets publish 1", "gets publish 2");
    }

    @Test
    void tellsWhatOnlyThePassingExecutionDoes() {
        assertTells(blaming("crash n1", BOOT + commands("add 44") + "crash n1\nrecover n1\n" + commands("publish")),
                "differs from step 5 on, and has:\n  - n1 gets publish.*produces 44");
    }

    @Test
    void tellsTheStateThatACrashHasLost() {
        assertTells(
                explanation(Relay.of(2, 9), BOOT + commands("add 4") + "crash n1\nrecover n1\n" + commands("add 9")),
                "5\\. n1 crashes", "6\\. n1 restarts.*sum = 0 .was 4");
    }

    @Test
    void tellsWritesAndSyncsIfTheNodeCrashes() {
        String writes = BOOT + commands("write1", "write2", "sync", "write3");
        assertTells(explanation(Relay.of(2, 9), writes + "crash n1\nrecover n1\n" + commands("add 9")),
                "8\\. n1 .*syncs 2 records", "10\\. n1 .*writes 1 record", "11\\. n1 crashes.*loses 1 record");
        assertFalse(explanation(Relay.of(2, 9), writes + commands("add 9")).lines().toString().contains("record"));
    }

    @Test
    void tellsASyncBeforeACrashInAHandler() {
        assertTells(explanation(Relay.of(2, 9), BOOT + commands("write1") + """
                command c1 -> n1 sync
                crash n1 during deliver c1 -> n1 sync #1 after sync 1
                recover n1
                """ + commands("add 9")), "6\\. n1 crashes after sync 1.*syncs 1 record");
    }

    @ParameterizedTest
    @CsvSource({"add 1, sum from 0 to 2, sum from 0 to 1", "ask, sum of 2, sum of 1", "tell, Sum{2}, Sum{1}"})
    void namesTheFirstStepThatDiffersWithoutTheBug(String command, String with, String without) {
        Explanation explanation =
                explanation(Relay.thatDoubles(2, 10), Relay.of(2, 10), BOOT + commands(command, "add 5"));
        assertEquals(4, explanation.difference().event());
        assertTells(explanation, "4\\. .*" + Pattern.quote(with), "the-bug.*" + Pattern.quote(without));
    }

    @Test
    void aFieldThatIsWrittenDifferentlyFromTheStartIsNotCompared() {
        assertNull(
                explanation(Relay.of(2, 4), Relay.of(2, 4).withUnit(" euros"), BOOT + commands("add 4")).difference());
    }

    @Test
    void theStartOfAnotherVersionIsNotWhereItGoesWrong() {
        Explanation explanation =
                explanation(Relay.thatDoubles(2, 10), Relay.of(2, 10), BOOT + commands("version", "add 5"));
        assertEquals(6, explanation.difference().event());
    }

    @Test
    void passesWithoutAPreemption() {
        Explanation explanation = explanation(new Racy(), LOST_UPDATE);
        assertTells(explanation, "4\\. n1 gets add.*preempted.*Racy.java:7", "5\\. .*count from 0 to 1",
                "6\\. n1 resumes", "differs from step 4 on");
        assertPassesIf("n1 is not preempted at Racy.java:7", explanation);
    }

    @Test
    void passesInAnotherOrder() {
        assertPassesIf("before step 5: n1/worker", explanation(new Racy(), "boot n1\n" + commands("later", "check")));
    }

    @Test
    void passesIfACommandComesLater() {
        assertPassesIf("c1 sends check to n1 \\d+ms later", explanation(new Racy(), """
                at 1s command c1 -> n1 ask
                at 1s command c1 -> n1 check
                at 2s end
                """));
    }

    @Test
    void passesWithoutAFault() {
        Explanation explanation = explanation(Relay.of(2, 8), BOOT + commands("add 4") + """
                duplicate n1 -> n2 Sum{4} #1
                deliver n1 -> n2 Sum{4} #1
                deliver n1 -> n2 Sum{4} #2
                """);
        assertTells(explanation, "5\\. Sum.4. from n1 to n2 is duplicated\n");
        assertPassesIf("step 5 does not happen", explanation);
    }

    @Test
    void passesWithoutACommand() {
        assertPassesIf("c1 does not send add 3", explanation(Relay.of(2, 5), BOOT + commands("add 2", "add 3")));
    }

    @Test
    void saysIfNoPassingExecutionIsFound() {
        Explanation explanation = explanation(Relay.of(2, 0), "boot n1");
        assertTells(explanation, "No similar passing execution was found.*\\z");
        assertEquals(List.of(), explanation.passing());
    }

    @Test
    void tellsNoStepsIfTheViolationDoesNotRecur() {
        Relay target = Relay.of(2, 100);
        Schedule schedule = schedule(target, BOOT + commands("add 1"));
        try (Replayer replayer = new Replayer(target, target.invariants(), schedule.header())) {
            Explanation explanation = Narrator.tell(replays(replayer), null, schedule,
                    Violation.of("limit", List.of("n1"), "too much"), Map.of(),
                    Narrator.Requester.UNINTERRUPTED);
            assertTells(explanation, "No explanation was found");
            assertEquals(List.of(), explanation.told());
        }
    }

    /** Returns the explanation of a violation that occurs whenever an execution has a certain event. */
    private static Explanation blaming(String culprit, String events) {
        return blaming(culprit, events, new Outcome.Violated(Violation.of("limit", List.of("n1"), "")));
    }

    private static Explanation blaming(String culprit, String events, Outcome.Violated end) {
        Relay target = Relay.of(2, 100);
        Schedule schedule = schedule(target, events);
        try (Replayer replayer = new Replayer(target, target.invariants(), schedule.header())) {
            return Narrator.tell((variant, listener) -> {
                Outcome outcome = replayer.lenient(variant, listener).outcome();
                return variant.events().contains(Faults.VOCABULARY.parse(culprit)) ? end : outcome;
            }, null, schedule, end.violation(), Map.of(),
                    Narrator.Requester.UNINTERRUPTED);
        }
    }

    @Test
    void tellsWhatIsPublishedInPlaceOfAMissingValue() {
        String[] noise = IntStream.rangeClosed(1, 15).mapToObj(n -> "add 1" + "x".repeat(n)).toArray(String[]::new);
        String events = BOOT + commands("add 44") + "crash n2\nrecover n2\n".repeat(10) + "crash n1\nrecover n1\n"
                + commands("publish") + commands(noise);
        var missing = new Outcome.Violated(
                Violation.of("limit", List.of("n1"), Clause.of("%s is missing", Clause.subject(44))), true);
        assertTells(blaming("crash n1", events, missing), "produces 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at 1s crash n1 with power loss | step 3.*the power stays on
            at 1s pause n1 8s              | step 3 has a less severe fault
            at 1s crash n1                 | step 3 happens 1ms later
            """)
    void passesIfAFaultIsChanged(String fault, String condition) {
        assertPassesIf(condition, blaming(fault, fault + "\nat 20s end"));
    }

    @Test
    void passesWithoutACrashInAHandler() {
        String crash = "crash n1 during deliver c1 -> n1 write #1 after write 1";
        assertPassesIf("step 4 runs without a fault", blaming(crash, BOOT + "command c1 -> n1 write\n" + crash));
    }

    @Test
    void passesWithoutATimer() {
        String timer = "fire n1 late #1";
        assertPassesIf("step 5 does not happen", blaming(timer, BOOT + commands("later 3") + timer));
    }

    @Test
    void aVeryLongExecutionIsRecordedOnlyOnce() {
        Relay target = Relay.of(2, 100);
        Schedule schedule = schedule(target, BOOT + "command c1 -> n1 add 1\n".repeat(30));
        Outcome.Violated end = new Outcome.Violated(Violation.of("limit", List.of("n1"), ""));
        List<Boolean> recorded = new ArrayList<>();
        try (Replayer replayer = new Replayer(target, target.invariants(), schedule.header())) {
            Explanation explanation = Narrator.tell((variant, listener) -> {
                recorded.add(listener.recordsLog() && !(listener instanceof LogRecorder));
                Outcome outcome = replayer.lenient(variant, listener).outcome();
                for (int step = 0; step < Tuning.EXPENSIVE_STEPS; step++) {
                    listener.stepped(new NextRound(), replayer.coordinator().world());
                }
                return variant.equals(schedule) ? end : outcome;
            }, null, schedule, end.violation(), Map.of(), Narrator.Requester.UNINTERRUPTED);

            assertTells(explanation, "It passes if c1 does not send add 1");
            // The last replay only captures the system's log.
            assertEquals(List.of(true, false, false), recorded);
        }
    }
}
