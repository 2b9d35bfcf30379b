package dev.heddle.minimizer.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.LocalSearch;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.MinimizerListener;
import dev.heddle.minimizer.MinimizerOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TimedMinimizingTest {
    private static final long LIMIT = 20;
    private static final String[] INTERVENTIONS = {
        "command c1 -> n1 add 4", "command c2 -> n2 add 7", "command c1 -> n3 add 3", "command c2 -> n1 later 6",
        "command c1 -> n2 sync", "delay n1 -> n2 4.2s", "delay n3 -> n3 0.037s", "pause n2 3.1s", "crash n2",
        "recover n2", "partition n1 | n2 n3", "heal n1 -> n2", "duplicate n1 -> n2 Sum{4} #1",
        "crash n2 during deliver c2 -> n2 add 7 #2 after write 1", "throw n1 during deliver c1 -> n1 add 4 #2"};

    private static Schedule minimized(Schedule schedule, NetworkKind network) {
        return minimized(schedule, network, "limit");
    }

    private static Schedule minimized(Schedule schedule, NetworkKind network, String invariant) {
        RunOptions options = RunOptions.on(network).withTiming(Timing.SIMULATED);
        Minimizer minimizer = new Minimizer(
                () -> new EngineExperiment(n -> Relay.of(n, LIMIT), Set.of(invariant), options),
                MinimizerOptions.DEFAULT, MinimizerListener.NONE);
        return minimizer.run(schedule).execution().schedule();
    }

    private static Schedule schedule(NetworkKind network, List<String> lines) {
        Header header = Header.of("relay", 3, 1).withNetwork(network).withTiming(Timing.SIMULATED);
        return new Schedule(header, lines.stream().map(Faults.VOCABULARY::parse).toList());
    }

    @ParameterizedTest
    @EnumSource(NetworkKind.class)
    @Tag("long")
    void resultsCanBeReplayed(NetworkKind network) {
        Rng rng = new Rng(1);
        for (int i = 0; i < 50; i++) {
            List<String> lines = new ArrayList<>();
            long micros = 0;
            for (int n = 0; n < 60; n++) {
                micros += (long) rng.nextLogUniform(1, 1e6);
                lines.add(String.format("at %d.%06ds ", micros / 1_000_000, micros % 1_000_000)
                        + INTERVENTIONS[rng.nextInt(INTERVENTIONS.length)]);
            }
            lines.add("at 100s end");
            lines.add(lines.size() - 1, "at 99s command c1 -> n1 add 15");
            Schedule smallest = minimized(schedule(network, lines), network);
            Relay target = Relay.of(smallest.header().nodes(), LIMIT);
            try (Replayer replayer = new Replayer(target, target.invariants(), smallest.header())) {
                Outcome outcome = replayer.strict(smallest, StepListener.NONE).outcome();
                assertInstanceOf(Outcome.Violated.class, outcome, smallest.toString());
            }
            assertTrue(smallest.events().size() <= 8, smallest.toString());
        }
    }

    @Test
    void theLengthCountsAllStepsOfOneReplay() {
        Candidate candidate = new Candidate(
                schedule(NetworkKind.FIFO, List.of("at 1s command c1 -> n1 add 30", "at 8s end")), Matching.EQUAL);
        try (EngineExperiment experiment = new EngineExperiment(n -> Relay.of(n, LIMIT), Set.of("limit"),
                RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED))) {
            long length = experiment.run(candidate).length();
            assertTrue(length > 2, "only " + length);
            assertEquals(length, experiment.run(candidate).length());
        }
    }

    @Test
    void aFindOfAnOptionalInvariantIsMinimized() {
        Schedule smallest = minimized(schedule(NetworkKind.FIFO, List.of(
                "at 1s command c1 -> n1 add 15", "at 4s crash n2", "at 8s end")), NetworkKind.FIFO, "half");
        assertEquals(2, smallest.events().size(), smallest.toString());
    }

    @Test
    void theTimesAreRound() {
        Schedule smallest = minimized(schedule(NetworkKind.FIFO, List.of(
                "at 0.123456s command c1 -> n1 add 30", "at 4.71s crash n2", "at 8s end")), NetworkKind.FIFO);
        assertEquals(List.of("at 0s command c1 -> n1 add 30", "at 0.001s end"),
                smallest.events().stream().map(Event::line).toList());
    }

    @Test
    void wholeRoundsAreRemovedFirstAndWithFewReplays() {
        assertEquals(List.of("at 3s command c1 -> n1 add 30"), withoutRounds(1, "add 30", 1));
        assertEquals(List.of("at 2s command c1 -> n1 add 15", "at 6s recovery-phase 3s", "at 11s next round",
                "at 13s command c1 -> n1 add 9"), withoutRounds(15, "add 9", 8));
    }

    @Test
    void theLastRoundsAreTriedBeforeAnyLongCandidate() {
        assertEquals(7, withoutRounds(15, "add 9", 3).size());
    }

    /** Returns the result of a few replays of four rounds, of which the second adds an amount. Leaves out the end. */
    private static List<String> withoutRounds(int amount, String lastCommand, int replays) {
        Schedule schedule = schedule(NetworkKind.FIFO, List.of("at 1s crash n2", "at 5s recovery-phase 3s",
                "at 10s next round", "at 11s command c1 -> n1 add " + amount, "at 15s recovery-phase 3s",
                "at 20s next round", "at 21s crash n3", "at 25s recovery-phase 3s",
                "at 30s next round", "at 32s command c1 -> n1 " + lastCommand, "at 40s end"));
        try (EngineExperiment experiment =
                new EngineExperiment(n -> Relay.of(n, LIMIT), Set.of("limit"), RunOptions.of(schedule.header()))) {
            AtomicInteger left = new AtomicInteger(replays);
            Experiment limited = new Experiment() {
                @Override
                public Execution run(Candidate candidate) {
                    return left.getAndDecrement() > 0 ? experiment.run(candidate) : null;
                }

                @Override
                public void close() {}
            };
            Execution start = experiment.run(new Candidate(schedule, Matching.EQUAL));
            List<Event> events = LocalSearch.minimize(limited, start, () -> false).execution().events();
            return events.stream().limit(events.size() - 1).map(Event::line).toList();
        }
    }
}
