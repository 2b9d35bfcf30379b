package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.Drop;
import dev.heddle.harness.inject.fault.Duplicate;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.fault.Reset;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RandomStrategyTest {
    private static final ToyTarget TARGET = ToyTarget.of(3, Bug.NONE);

    private static List<Event> events(FuzzSettings settings, NetworkKind network, long seed) {
        try (Coordinator coordinator = new Coordinator(TARGET, List.of(), RunOptions.on(network))) {
            coordinator.run(1, new RandomStrategy(settings, new Rng(seed)), StepListener.NONE);
            return coordinator.world().history().events();
        }
    }

    @ParameterizedTest
    @EnumSource(NetworkKind.class)
    void seedDeterminesTheEvents(NetworkKind network) {
        Set<List<Event>> all = new HashSet<>();
        for (long seed = 0; seed < 20; seed++) {
            List<Event> events = events(TARGET.settings(network), network, seed);
            assertEquals(Script.lines(events), Script.lines(events(TARGET.settings(network), network, seed)));
            all.add(events);
        }
        assertEquals(20, all.size());
    }

    @Test
    void everyNodeBootsFirst() {
        for (long seed = 0; seed < 20; seed++) {
            List<Event> events = events(TARGET.settings(NetworkKind.FIFO), NetworkKind.FIFO, seed);
            assertEquals("boot n1\nboot n2\nboot n3\n", Script.lines(events.subList(0, 3)));
            assertEquals(3, events.stream().filter(e -> e instanceof Boot).count());
        }
    }

    @Test
    void withoutFaultsOnlyBootsAndCommandsAreExternal() {
        FuzzSettings faultFree = new FuzzSettings(TARGET.workload(), 2, -1, Set.of(), Map.of());
        for (long seed = 0; seed < 20; seed++) {
            for (Event e : events(faultFree, NetworkKind.UDP, seed)) {
                assertTrue(
                        !(e instanceof Event.External) || e instanceof Boot || e instanceof Command,
                        e::toString);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(NetworkKind.class)
    void everyFaultOfTheNetworkHappensInSomeExecution(NetworkKind network) {
        Set<Class<?>> kinds = new HashSet<>();
        for (long seed = 0; seed < 60; seed++) {
            events(TARGET.settings(network), network, seed).forEach(e -> kinds.add(e.getClass()));
        }
        Set<Class<?>> expected = new HashSet<>(Set.of(
                Boot.class, Command.class, Crash.class, CrashPoint.class, Recover.class, PartitionFault.Cut.class,
                PartitionFault.Heal.class, PartitionFault.HealAll.class, PartitionFault.Partition.class, Deliver.class,
                Fire.class, Arrive.class, Run.class));
        expected.addAll(
                network == NetworkKind.FIFO
                        ? Set.of(Reset.class)
                        : Set.of(Drop.class, Duplicate.class));
        assertEquals(expected, kinds);
    }

    @Test
    void honorsTheConfiguredCommandCount() {
        FuzzSettings four =
                new FuzzSettings(TARGET.workload(), 1, 4, Set.of(), Map.of("command", 1000.0));
        List<Event> events = events(four, NetworkKind.FIFO, 5);
        assertEquals(
                List.of("put 0", "put 1", "put 2", "put 3"),
                events.stream()
                        .filter(e -> e instanceof Command)
                        .map(e -> ((Command) e).text())
                        .toList());
    }

    @Test
    void noWorkloadNoCommands() {
        FuzzSettings none = new FuzzSettings(Workload.NONE, 0, -1, Set.of(), Map.of());
        assertTrue(events(none, NetworkKind.FIFO, 5).stream().noneMatch(e -> e instanceof Command));
    }

    @Test
    void weightsBiasTheChoice() {
        FuzzSettings onlyTimers =
                new FuzzSettings(Workload.NONE, 0, 0, Set.of(), Map.of("deliver", 0.0, "task", 0.0, "timer", 1.0));
        List<Event> events = events(onlyTimers, NetworkKind.FIFO, 1);
        assertTrue(events.subList(3, events.size()).stream().allMatch(e -> e instanceof Fire || e instanceof Arrive));
        assertNotEquals(3, events.size());
    }

    /** Otherwise the strategy would cut and heal links between idle nodes forever. */
    @Test
    void endsWhenNothingCanHappenButFaultsOfTheNetwork() {
        Bench bench = new Bench(3, NetworkKind.FIFO, Timing.ASYNCHRONOUS);
        FuzzSettings settings = new FuzzSettings(
                Workload.NONE, 0, 0, Set.of(PartitionFault.KIND), Map.of("cut", 1.0, "split", 1.0, "heal", 1.0));
        RandomStrategy strategy = new RandomStrategy(settings, new Rng(1));
        for (int i = 0; i < 3; i++) {
            bench.apply(strategy.choose(bench.world));
        }
        assertNull(strategy.choose(bench.world));
        bench.cut("n1", "n2");
        int steps = 0;
        for (Action a = strategy.choose(bench.world); a != null; a = strategy.choose(bench.world)) {
            bench.apply(a);
            steps++;
        }
        assertEquals(1, steps, "the cut is healed, then nothing is left");
    }

    /** A drop that turns out to be impossible is no reason to end the execution. */
    @Test
    void anImpossibleMoveGivesWayToAnother() {
        Bench bench = new Bench(1, NetworkKind.UDP, Timing.ASYNCHRONOUS);
        FuzzSettings settings = new FuzzSettings(
                Workload.NONE, 0, 0, Set.of(Drop.KIND), Map.of("drop", 1e9, "deliver", 1e-6));
        RandomStrategy strategy = new RandomStrategy(settings, new Rng(1));
        bench.apply(strategy.choose(bench.world));
        Action within = bench.send("n1", "n1/x", "a");
        assertEquals(within, strategy.choose(bench.world));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void nodesOfAnOutageCrashAtTheSameMoment(long seed) {
        Bench bench = new Bench(4, NetworkKind.FIFO, Timing.SIMULATED);
        bench.boot();
        bench.arm("n1", "tick", 5);
        FuzzSettings settings = new FuzzSettings(
                Workload.NONE, 0, 0, Set.of(Outage.KIND), Map.of("outage", 1e9));
        Agenda agenda = new Agenda(bench.world, Long.MAX_VALUE);
        new AtGaps(new RandomStrategy(settings, new Rng(seed)), Duration.ZERO, Profile.PLAIN, new Rng(1))
                .plan(bench.world, agenda);
        List<Event> crashes = new ArrayList<>();
        for (Action crash = agenda.next(); crash instanceof Intervention; crash = agenda.next()) {
            crashes.add(crash.toEvent());
            bench.apply(crash);
        }
        assertTrue(crashes.size() > 1, crashes::toString);
        assertEquals(1, crashes.stream().map(Event::atNanos).distinct().count(), crashes::toString);
        assertEquals(crashes.size(), crashes.stream().distinct().count(), crashes::toString);
    }
}
