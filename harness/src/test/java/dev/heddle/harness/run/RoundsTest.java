package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.determinism.RoundTrip;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyLiveness;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
    private static final ToyTarget TARGET = ToyTarget.of(3, Bug.NONE);
    private static final Header HEADER = Header.of("toy", 3, 1).withTiming(Timing.SIMULATED);
    private static final RunOptions OPTIONS =
            RunOptions.of(HEADER).withLimits(Limits.ofTime(Duration.ofSeconds(3)).withRounds(3));
    private static final FuzzSettings SETTINGS =
            new FuzzSettings(TARGET.workload(), 2, 4, Faults.all(NetworkKind.FIFO), Map.of());

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void roundsReplayExactly(int reactionSeconds) {
        Target target = TARGET.withReaction(Duration.ofSeconds(reactionSeconds));
        try (RoundTrip trip = new RoundTrip(target, List.of(ToyLiveness.leader()), OPTIONS, HEADER)) {
            for (int i = 0; i < 60; i++) {
                assertEquals(Optional.empty(), trip.difference(i, SETTINGS));
            }
        }
    }

    @Test
    void eachRoundHasItsOwnCommandsAndBeginsWithoutFaults() {
        int most = 0;
        try (Coordinator coordinator = new Coordinator(TARGET, List.of(), OPTIONS)) {
            for (int i = 0; i < 60; i++) {
                List<Long> starts = new ArrayList<>();
                new NumberedExecution(1, i).run(coordinator, SETTINGS, (action, world) -> {
                    if (At.plain(action.toEvent()) instanceof NextRound) {
                        starts.add(world.nowNanos());
                        assertEquals(3, world.nodeSet().upCount());
                        assertEquals(0, world.network().cuts());
                    }
                });
                assertEquals(2, starts.size());
                assertTrue(starts.get(1) - starts.get(0) > Duration.ofSeconds(10).toNanos());
                List<String> commands = coordinator.events().stream().map(At::plain).filter(Command.class::isInstance)
                        .map(command -> ((Command) command).text()).toList();
                assertEquals(commands.stream().distinct().toList(), commands);
                most = Math.max(most, commands.size());
            }
        }
        assertEquals(12, most);
    }

    @Test
    void recoveryPhaseIsPossibleOncePerRound() {
        World world = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED).world;
        BeginRecovery recovery = new BeginRecovery(1000);
        assertTrue(recovery.possible(world));
        recovery.applyTo(world);
        assertFalse(recovery.possible(world));
        world.operator().passRound();
        assertFalse(recovery.possible(world));
        new NextRound().applyTo(world);
        assertTrue(recovery.possible(world));
    }

    @Test
    void faultsComeWithCommandsEvenIfClientsSendNoOthers() {
        var settings = new FuzzSettings(TARGET.workload(), 2, -1, Set.of(Crash.KIND), Map.of("command", 1e-12));
        try (var coordinator = new Coordinator(TARGET.withReaction(Duration.ofSeconds(1)), List.of(), OPTIONS)) {
            new NumberedExecution(1, 0).run(coordinator, settings, StepListener.NONE);
            assertTrue(coordinator.events().stream().map(At::plain).anyMatch(Command.class::isInstance));
        }
    }

    @Test
    void aRoundThatFailsItsChecksEndsTheExecution() throws ScheduleException {
        Schedule schedule = parse("at 1s recovery-phase 1s", "at 3s next round", "at 4s command c1 -> n1 put 1",
                "at 5s recovery-phase 1s", "at 7s next round", "at 8s end");
        ToyLiveness unasked =
                new ToyLiveness(cluster -> cluster.clients().stream().noneMatch(sent -> sent.client().equals("c1")));
        try (Replayer replayer = new Replayer(TARGET.withRecoveryMillis(1000), List.of(unasked), HEADER)) {
            assertInstanceOf(Outcome.Violated.class, replayer.strict(schedule, StepListener.NONE).outcome());
            assertEquals(schedule.events().subList(0, 4), replayer.coordinator().events());
        }
    }

    @Test
    void livenessIsNotJudgedAgainstATimeThatTheTargetHasNotPromised() {
        try (Coordinator coordinator = new Coordinator(TARGET, List.of(new ToyLiveness(cluster -> false)), OPTIONS)) {
            assertInstanceOf(Outcome.Passed.class,
                    new NumberedExecution(1, 0).run(coordinator, SETTINGS, StepListener.NONE));
            assertEquals(2,
                    coordinator.events().stream().map(At::plain).filter(NextRound.class::isInstance).count());
        }
    }

    @Test
    void anExecutionCanEndBetweenTwoRounds() throws ScheduleException {
        try (Replayer replayer = new Replayer(TARGET, List.of(), HEADER)) {
            replayer.strict(parse("at 0s recovery-phase 1s", "at 5s end"), StepListener.NONE);
            assertInstanceOf(End.class, At.plain(replayer.coordinator().events().get(1)));
            assertEquals(ExecutionEnd.RECOVERY_PHASE, replayer.coordinator().end());
        }
    }

    @Test
    void aFaultAfterARecoveryPhaseNeedsANewRound() {
        assertThrows(ScheduleException.class, () -> parse("at 1s recovery-phase 1s", "at 3s crash n1", "at 4s end"));
    }

    private static Schedule parse(String... lines) throws ScheduleException {
        List<Event> events = Stream.of(lines).map(Faults.VOCABULARY::parse).toList();
        return ScheduleFormat.parse(ScheduleFormat.write(new Schedule(HEADER, events)), "rounds", Faults.VOCABULARY);
    }
}
