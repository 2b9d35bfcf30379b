package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OvertimeTest {
    private static final Limits FIXED = Limits.ofTime(Duration.ofSeconds(90));
    private static final Limits EXTENSIBLE = FIXED.asExtensible();
    private static final Duration HEARTBEAT = Duration.ofMillis(100);
    private static final Duration PRUNING = Duration.ofMinutes(2);
    private static final int WITH_OVERTIME = 8;

    /** One round of two nodes. */
    private static final class Run {
        final Bench bench = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        final List<Event> events = new ArrayList<>();
        int maxCommands = -1;

        Run() {
            bench.bootBeforeFirstRound();
        }

        Run every(Duration period, String name) {
            bench.world.port().arm(new ToyTimer(bench.at("n1"), bench.world.nowNanos() + period.toNanos(), name, () -> {
                bench.log.add(name);
                every(period, name);
            }));
            return this;
        }

        Run play(Limits limits, long number, int seed) {
            bench.world.endStep();
            FuzzSettings settings = new FuzzSettings((count, rng) -> new Workload.Draw("put " + count), 1, maxCommands,
                    Set.of(PartitionFault.KIND), Map.of());
            Strategy round = new Round(settings, new Round.Bounds(limits, Duration.ofSeconds(30), 0, 0),
                    Profile.draw(number, new Rng(seed)), new Rng(~seed));
            for (Action next = round.choose(bench.world); next != null; next = round.choose(bench.world)) {
                events.add(next.toEvent());
                bench.apply(next);
            }
            return this;
        }

        long firings(String name) {
            return bench.log.stream().filter(name::equals).count();
        }

        List<Long> commandNanos() {
            return events.stream().filter(event -> At.plain(event) instanceof Command).map(Event::atNanos).toList();
        }

        long elapsedNanos() {
            return bench.world.nowNanos() - World.EPOCH_NANOS;
        }
    }

    private static Run cluster() {
        return new Run().every(HEARTBEAT, "Heartbeat").every(PRUNING, "Prune");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aSlowTimerGetsSeveralTurnsAfterTheFaultsWithCommandsAroundEach(int seed) {
        Run run = cluster().play(EXTENSIBLE, WITH_OVERTIME, seed);

        assertTrue(run.firings("Prune") >= Profile.MIN_OVERTIME_TURNS);
        assertEquals(0, run.bench.world.network().cuts());
        List<Long> turns = run.commandNanos().stream().filter(nanos -> nanos > FIXED.nanos())
                .map(nanos -> Math.round((double) nanos / PRUNING.toNanos())).distinct().toList();
        // The last firing may fall into the quiet time at the end.
        assertTrue(turns.size() >= run.firings("Prune") - 1, turns::toString);
    }

    @Test
    void oneRoundInSeventeenHasAnOvertime() {
        assertEquals(2,
                IntStream.range(0, 34).filter(number -> cluster().play(EXTENSIBLE, number, 1).firings("Prune") > 0)
                        .count());
    }

    @Test
    void aStatedLengthIsKept() {
        assertEquals(0, cluster().play(FIXED, WITH_OVERTIME, 1).firings("Prune"));
    }

    @Test
    void aStatedNumberOfCommandsIsKept() {
        Run run = cluster();
        run.maxCommands = 3;
        assertTrue(run.play(EXTENSIBLE, WITH_OVERTIME, 1).commandNanos().size() <= 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void halfOfAStatedNumberOfCommandsIsKeptForTheOvertime(int seed) {
        Run run = cluster();
        run.maxCommands = 4;
        List<Long> times = run.play(EXTENSIBLE, WITH_OVERTIME, seed).commandNanos();
        assertTrue(times.stream().filter(nanos -> nanos <= FIXED.nanos()).count() <= 2, times::toString);
    }

    @Test
    void aRoundWithoutSlowTimersIsUnchanged() {
        assertEquals(new Run().every(HEARTBEAT, "Heartbeat").play(FIXED, WITH_OVERTIME, 1).events,
                new Run().every(HEARTBEAT, "Heartbeat").play(EXTENSIBLE, WITH_OVERTIME, 1).events);
    }

    @Test
    void anIdleSystemReachesAnHourlyTimer() {
        Run run = new Run().every(Duration.ofSeconds(20), "Poll").every(Duration.ofHours(1), "Expire");
        assertTrue(run.play(EXTENSIBLE, WITH_OVERTIME, 1).firings("Expire") >= 2);
    }

    @Test
    void aBusySystemDoesNotWaitForATimerBeyondItsBudgetButNamesIt() {
        Run run = cluster().every(Duration.ofHours(1), "Expire").play(EXTENSIBLE, WITH_OVERTIME, 1);

        assertTrue(run.elapsedNanos() < Duration.ofMinutes(20).toNanos());
        assertEquals(List.of("timers that never fired: Expire; shorten them in the scenario, or raise runsFor"),
                new Caveats(Set.copyOf(run.bench.world.timerRemarks())).notCovered());
    }

    @Test
    void aTaskOfAnExecutorIsASlowTimerUntilItIsDue() {
        Run run = new Run().every(HEARTBEAT, "Heartbeat");
        run.bench.world.port().delayedTask(run.bench.node("n1"), PRUNING.toNanos(), () -> true);
        assertFalse(new Caveats(Set.copyOf(run.bench.world.timerRemarks())).notCovered().isEmpty());

        run.play(EXTENSIBLE, WITH_OVERTIME, 1);
        assertEquals(List.of(), new Caveats(Set.copyOf(run.bench.world.timerRemarks())).notCovered());
    }
}
