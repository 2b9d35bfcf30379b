package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches of a system that has a network, but no disk, services, actors or processes. */
class FaultSelectorTest {
    private static final Duration LENGTH = Duration.ofSeconds(90);
    private static final int REACTION_SECONDS = 30;
    private static final int EXECUTIONS = 90;
    private static final String IMPOSSIBLE =
            "shutdown slow-service upgrade too-many-connections hang half-open http-error new-address dns scale-out";

    private static final class Heartbeat extends Packet {
        Heartbeat(Endpoint from, Endpoint to) {
            super(from, to);
        }

        @Override
        public Message copy() {
            return new Heartbeat(from(), to());
        }

        @Override
        public int length() {
            return 10;
        }

        @Override
        public boolean isSubjectTo(Impairment impairment) {
            return impairment == Impairment.TRICKLE;
        }

        @Override
        protected void perform() {}

        @Override
        protected String describe() {
            return "heartbeat";
        }
    }

    private static FuzzSettings settings(String faults) {
        return new FuzzSettings((count, rng) -> new Workload.Draw("put " + count), 1, -1,
                Stream.of(faults.split(" ")).map(Faults::named).collect(Collectors.toSet()), Map.of());
    }

    private static World execute(FuzzSettings settings, int nodes, int reactionSeconds, int number) {
        Bench bench = new Bench(nodes, NetworkKind.FIFO, Timing.SIMULATED);
        bench.bootBeforeFirstRound();
        World world = bench.world;
        for (int second = 0; second < LENGTH.toSeconds(); second++) {
            world.port().arm(new ToyTimer(bench.at("n1"), world.nowNanos() + TimeUnit.SECONDS.toNanos(second), "tick",
                    () -> world.port().send(new Heartbeat(bench.at("n1"), bench.at("n" + nodes)))));
        }
        NumberedExecution execution = new NumberedExecution(1, number);
        Round.Bounds bounds = new Round.Bounds(Limits.ofTime(LENGTH), Duration.ofSeconds(reactionSeconds), 0, 0);
        Strategy round = new Round(settings, bounds, execution.profile(0), execution.rng());
        for (Action next = round.choose(world); next != null; next = round.choose(world)) {
            bench.apply(next);
        }
        return world;
    }

    private static Stream<World> search(FuzzSettings settings, int executions) {
        return IntStream.range(0, executions).mapToObj(number -> execute(settings, 3, REACTION_SECONDS, number));
    }

    private static List<Integer> changedExecutions(String faults, String added, int nodes, int reactionSeconds) {
        return IntStream.range(0, EXECUTIONS).filter(number -> {
            World without = execute(settings(faults), nodes, reactionSeconds, number);
            World with = execute(settings(faults + " " + added), nodes, reactionSeconds, number);
            return !without.history().events().equals(with.history().events());
        }).boxed().toList();
    }

    @ParameterizedTest
    @CsvSource({"crash, 30", "delay, 30", "crash partition delay pause, 30", "crash partition delay pause, 0"})
    void faultsThatCannotActChangeNoExecution(String faults, int reactionSeconds) {
        assertEquals(List.of(), changedExecutions(faults, IMPOSSIBLE, 3, reactionSeconds));
    }

    @Test
    void faultsBetweenNodesChangeNoExecutionOfOneNode() {
        assertEquals(List.of(),
                changedExecutions("crash delay", "partition sever reset outage scale-out", 1, REACTION_SECONDS));
    }

    @ParameterizedTest
    @CsvSource({"0", "30"})
    void faultsWithAnUnusedSubjectShareOneExecutionInNine(int reactionSeconds) {
        List<Integer> changed = changedExecutions("crash delay", "storage service exception", 3, reactionSeconds);
        assertEquals(List.of(4), changed.stream().map(number -> number % 9).distinct().toList());
    }

    @Test
    void aFaultThatDisplacesNoOtherWaitsForTheFirstUseInAnyExecution() {
        long armed = search(settings("storage"), EXECUTIONS).filter(world -> !world.faultFree()).count();
        assertTrue(armed > EXECUTIONS / 9, armed + " executions");
    }

    @ParameterizedTest
    @CsvSource({"crash delay", "crash delay partition pause", "crash delay partition pause sever skew"})
    void eachKindRegularlyHasAnExecutionToItself(String faults) {
        List<String> kinds = List.of(faults.split(" "));
        int passes = 10;
        List<SortedSet<String>> acted =
                search(settings(faults + " storage " + IMPOSSIBLE), passes * Profile.FOCUS_PERIOD * kinds.size())
                        .map(Faults::actedIn).toList();
        for (String kind : kinds) {
            int alone = Collections.frequency(acted, Set.of(kind));
            assertTrue(alone > passes / 2, kind + " was alone in " + alone + " executions");
        }
    }

    @Test
    void theUsersWeightHoldsInTheTurnsOfOtherKinds() {
        FuzzSettings settings = settings("delay skew").withDefaultWeights(Map.of("delay", 100.0));
        assertTrue(search(settings, EXECUTIONS).allMatch(world -> Faults.actedIn(world).contains("delay")));
    }

    @Test
    void frequentFaultsLeaveRoomForEarlyAndLateCommands() {
        FuzzSettings settings = settings("delay").withDefaultWeights(Map.of("delay", 100.0));
        long loaded = search(settings, EXECUTIONS)
                .filter(world -> commandsBetween(0, 1, world) >= 3 && commandsBetween(30, 90, world) >= 3).count();
        assertTrue(loaded > EXECUTIONS / 10, loaded + " executions");
    }

    private static long commandsBetween(int fromSecond, int toSecond, World world) {
        return world.history().events().stream().filter(event -> At.plain(event) instanceof Command)
                .mapToLong(event -> TimeUnit.NANOSECONDS.toSeconds(event.atNanos()))
                .filter(second -> second >= fromSecond && second < toSecond).count();
    }
}
