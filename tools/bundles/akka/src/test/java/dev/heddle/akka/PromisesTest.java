package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.loading.TargetClassPath;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each ready-made property finds a system that obviously breaks it, and is silent for a correct one. */
@Tag("long")
class PromisesTest {
    private static final TargetClassPath CLASSES = TargetClassPath.open(
            Rig.classPath("(akka-|scala-|config-|reactive-streams|ssl-config|agrona|asn-one|lmdbjava).*"),
            PromisesTest.class.getClassLoader());

    @AfterAll
    static void close() {
        CLASSES.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            staysAvailable       | answers           | silent
            staysAvailable       | is sold out       | silent
            staysAvailable       | is mute           | available
            staysAvailable       | fails             | available
            staysAvailable       | fails with status | available
            repliesAgain         | answers           | silent
            repliesAgain         | is mute           | no-progress
            repliesAgain         | fails             | no-progress
            repliesToEachCommand   | answers           | silent
            repliesToEachCommand   | is mute           | no-progress
            repliesToEachCommand   | fails             | never checked: [no-progress]
            both                 | answers only get  | no-progress
            linearizable         | answers           | linearizability
            linearizable         | fails             | linearizability
            linearizable         | is mute           | never checked: [linearizability]
            commandsSurvive      | answers           | acknowledged-commands-survive
            commandsSurvive      | fails             | never checked: [acknowledged-commands-survive]
            noDeadLetters        | loses             | no-dead-letters
            noDeadLetters        | answers           | silent
            noUnhandledMessages  | does not handle   | no-unhandled-messages
            repliesAreDurable    | careless          | replies-are-durable
            repliesAreDurable    | answers           | never checked: [replies-are-durable]
            """)
    void actorsAndProcessesGetTheSameVerdict(String property, String system, String expected) {
        // A search ends at its first failure, and a crash within a write is rare in a long execution.
        int executions = expected.equals("silent") || expected.startsWith("never") ? 40 : 1000;
        assertEquals(expected, verdict(property, system, "actors", executions));
        assertEquals(expected, verdict(property, system, "processes", executions));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stateSurvivesRestart    | careless         | 100 | state-survives-restart
            stateSurvivesRestart    | answers          |  40 | never checked: [state-survives-restart]
            available and durable   | in memory        | 999 | acknowledged-commands-survive
            staysAvailable          | http 503         |   5 | available
            staysAvailable          | http 404         |   5 | silent
            staysAvailable with 503 | http 503         |   5 | silent
            staysAvailable with 503 | http 404         |   5 | available
            repliesAgain            | http 503         |   5 | no-progress
            staysAvailable          | never joins      |   1 | never checked: [available]
            reunites                | never joins      |   1 | reunited
            reunites                | two data centers |   1 | silent
            none                    | two data centers |   1 | silent
            none                    | two clusters     |   1 | one-singleton
            none                    | probes ports     |   1 | silent
            none                    | durable state    |  10 | silent
            """)
    void specialSystemsGetTheirVerdicts(String property, String system, int executions, String expected) {
        assertEquals(expected, verdict(property, system, "actors", executions));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            staysAvailable        | mute after a restart | crash server             | available
            repliesAgain          | mute after a restart | crash server             | no-progress
            available and durable | in memory            | crash server             | acknowledged-commands-survive
            noLeaks with a probe  | leaks                | command c1 -> server put | no-leaks
            """)
    void eachRoundIsJudgedAgain(String property, String system, String event, String expected) {
        Target target =
                Rig.target(CLASSES, "apps.Promises", 1, NetworkKind.FIFO,
                        Map.of("property", property, "system", system));
        assertInstanceOf(Outcome.Passed.class, withSecondRound(target, "pause server 1s"));
        assertEquals(expected,
                assertInstanceOf(Outcome.Violated.class, withSecondRound(target, event)).violation().invariant());
    }

    private static Outcome withSecondRound(Target target, String event) {
        Header header = Header.of("Promises", 1, 1).withTiming(Timing.SIMULATED);
        Schedule schedule = new Schedule(header, Stream.of("at 1s command c1 -> server put", "at 2s recovery-phase 20s",
                "at 23s next round", "at 24s " + event, "at 26s recovery-phase 20s").map(Faults.VOCABULARY::parse)
                .toList());
        try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
            return replayer.strict(schedule, StepListener.NONE).outcome();
        }
    }

    private static String verdict(String property, String system, String kind, int executions) {
        Target target = Rig.target(CLASSES, "apps.Promises", 1, NetworkKind.FIFO,
                Map.of("property", property, "system", system, "kind", kind));
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED)
                .withLimits(target.preferences().limits());
        FuzzSettings settings = new FuzzSettings(target.workload(), 1, -1, target.faults(), Map.of());
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), options)) {
            for (int i = 0; i < executions; i++) {
                Outcome outcome = new NumberedExecution(1, i)
                        .run(coordinator, settings, StepListener.NONE);
                if (!(outcome instanceof Outcome.Passed)) {
                    return outcome instanceof Outcome.Violated found ? found.violation().invariant() : "" + outcome;
                }
            }
            List<String> checked = Remark.Topic.CHECKED.textsIn(coordinator.world().port().takeRemarks());
            List<String> unchecked = target.invariants().stream().filter(invariant -> !invariant.builtIn())
                    .map(Invariant::id).filter(id -> !checked.contains(id)).toList();
            return unchecked.isEmpty() ? "silent" : "never checked: " + unchecked;
        }
    }
}
