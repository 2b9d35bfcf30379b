package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.search.strategy.RandomStrategy;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CoordinatorTest {
    private static final RunOptions FIFO = RunOptions.on(NetworkKind.FIFO);

    private static Strategy random(ToyTarget target, NetworkKind network, long seed) {
        return new RandomStrategy(target.settings(network), new Rng(seed));
    }

    private static Strategy script(String lines) {
        return ScheduleReplay.lenient(Script.events(lines));
    }

    @Test
    void theEndOfTheStrategyIsAnOutcome() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            assertEquals(new Outcome.Passed(), coordinator.run(1, script("boot n1\n"), StepListener.NONE));
        }
    }

    @Test
    void abortingEndsARunningReferenceExecution() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        Strategy boot = script("boot n1\nboot n2\n");
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            Strategy aborting = world -> {
                coordinator.abort(new UncontrolledBehavior("hangs", "do not", new Throwable()));
                return boot.choose(world);
            };
            assertThrows(CancellationException.class,
                    () -> coordinator.forReferences().run(1, aborting, StepListener.NONE));
        }
    }

    /** This test also shows that the build runs with assertions on. */
    @Test
    void aStrategyThatChoosesAStepTwiceFailsAnAssertion() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        Strategy random = random(target, NetworkKind.FIFO, 1);
        Action[] last = new Action[1];
        Strategy repeating = world -> last[0] = last[0] instanceof Pending ? last[0] : random.choose(world);
        try (Coordinator coordinator = new Coordinator(target, List.of(), FIFO)) {
            assertEquals("the chosen step is not pending", assertThrows(AssertionError.class,
                    () -> coordinator.run(1, repeating, StepListener.NONE)).getMessage());
        }
    }

    @Test
    void theLimitIsAnOutcomeAndIsExact() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO.withMaxDeliveries(50))) {
            for (long seed = 0; seed < 10; seed++) {
                assertEquals(
                        new Outcome.Passed(),
                        coordinator.run(seed, random(target, NetworkKind.FIFO, seed), StepListener.NONE));
                assertEquals(50, coordinator.world().deliveries());
            }
        }
    }

    /** A strategy that never delivers anything is stopped as well. */
    @Test
    void stepsThatDeliverNothingAreLimited() {
        ToyTarget target = ToyTarget.of(2, Bug.NONE);
        int[] steps = new int[1];
        Strategy healer = world -> new PartitionFault.HealAll();
        try (Coordinator coordinator = new Coordinator(target, List.of(), FIFO.withMaxDeliveries(10))) {
            assertEquals(new Outcome.Passed(), coordinator.run(1, healer, (action, world) -> steps[0]++));
        }
        assertEquals(FIFO.withMaxDeliveries(10).maxSteps(), steps[0]);
        assertEquals(Long.MAX_VALUE, FIFO.withMaxDeliveries(Long.MAX_VALUE).maxSteps());
    }

    @Test
    void aViolationEndsTheExecutionAtItsStep() {
        ToyTarget target = ToyTarget.of(3, Bug.VOTES_TWICE);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            Outcome outcome =
                    coordinator.run(1, script(Script.TWO_LEADERS + "crash n3\n"), StepListener.NONE);
            assertEquals(
                    new Outcome.Violated(Violation.of("one-leader", List.of("n1", "n2"), "n1 and n2 lead")), outcome);
            assertEquals(Script.TWO_LEADERS, Script.lines(coordinator.world().history().events()));
        }
    }

    @Test
    void withTheBugOffTheSameOrderIsHarmless() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            assertInstanceOf(
                    Outcome.Passed.class, coordinator.run(1, script(Script.TWO_LEADERS), StepListener.NONE));
        }
    }

    @Test
    void aFailureReachesTheInvariantAtItsStep() {
        ToyTarget target = ToyTarget.of(1, Bug.NONE);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            Outcome outcome = coordinator.run(
                    1, script("boot n1\ncommand c1 -> n1 boom\ndeliver c1 -> n1 boom #1\ncrash n1\n"),
                    StepListener.NONE);
            Violation violation = assertInstanceOf(Outcome.Violated.class, outcome).violation();
            assertEquals("nothing-thrown IllegalStateException", violation.signature());
            assertEquals(3, coordinator.world().history().events().size());
        }
    }

    @Test
    void uncontrolledBehaviorRejectsTheTarget() {
        UncontrolledBehavior uncontrolled = new UncontrolledBehavior("slept", "do not", new Throwable());
        ToyTarget target = ToyTarget.of(2, Bug.NONE).withOnStart((world, node) -> {
            if (node.index() == 1) {
                world.port().uncontrolled(uncontrolled);
            }
        });
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), FIFO)) {
            Outcome outcome = coordinator.run(1, random(target, NetworkKind.FIFO, 1), StepListener.NONE);
            assertSame(uncontrolled, assertInstanceOf(Outcome.Unsupported.class, outcome).uncontrolled());
            assertEquals("boot n1\nboot n2\n", Script.lines(coordinator.world().history().events()));
        }
    }

    @ParameterizedTest
    @EnumSource(NetworkKind.class)
    void reusedAndFreshSystemsGiveTheSameTraces(NetworkKind network) {
        RunOptions options = RunOptions.on(network).withMaxDeliveries(100);
        List<String> reused = traces(options.withFreshSystems(false));
        assertEquals(reused, traces(options.withFreshSystems(true)));
        assertTrue(reused.size() > 1000);
    }

    private static List<String> traces(RunOptions options) {
        ToyTarget target = ToyTarget.of(3, Bug.NONE);
        List<String> lines = new ArrayList<>();
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), options)) {
            for (long seed = 0; seed < 15; seed++) {
                coordinator.run(seed, random(target, options.network(), seed), new TraceWriter(lines::add));
            }
        }
        return lines;
    }

    private static final class Counting implements Invariant {
        final List<String> calls = new ArrayList<>();

        @Override
        public String id() {
            return "counting";
        }

        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> {
                calls.add(cluster.name(Math.max(acted, 0)) + (acted < 0 ? "?" : ""));
                return null;
            };
        }
    }

    private static final String FIVE_STEPS = "boot n1\nboot n2\nheal all\ncrash n1\nrecover n1\n";

    @Test
    void invariantsCheckTheActingNodeAfterEachStep() {
        Counting counting = new Counting();
        try (Coordinator c = new Coordinator(ToyTarget.of(2, Bug.NONE), List.of(counting), FIFO)) {
            c.run(1, script(FIVE_STEPS), StepListener.NONE);
        }
        assertEquals(List.of("n1", "n2", "n1?", "n1", "n1"), counting.calls);
    }

    @Test
    void heartbeatTicksPerStepAndIdlesBetweenStepsEvenAfterAnException() {
        List<Long> beats = new ArrayList<>();
        try (Coordinator c = new Coordinator(ToyTarget.of(1, Bug.NONE), List.of(), FIFO)) {
            assertEquals(0, c.heartbeat());
            c.run(1, script("boot n1\ncrash n1\n"), (action, world) -> beats.add(c.heartbeat()));
            assertEquals(0, c.heartbeat());
            assertTrue(beats.get(0) > 0 && beats.get(1) == beats.get(0) + 1, beats::toString);
            Strategy broken = world -> {
                throw new IllegalStateException("broken");
            };
            assertThrows(IllegalStateException.class, () -> c.run(1, broken, StepListener.NONE));
            assertEquals(0, c.heartbeat());
        }
    }

    @Test
    void limitsMustBePositive() {
        assertThrows(IllegalArgumentException.class, () -> FIFO.withMaxDeliveries(0));
    }

    @Test
    void outcomesAreComparedByShape() {
        Outcome one = new Outcome.Violated(Violation.of("a", List.of("n1"), "x"));
        assertTrue(one.sameAs(new Outcome.Violated(Violation.of("a", List.of("n2"), "y"))));
        assertTrue(!one.sameAs(new Outcome.Violated(Violation.of("b", List.of("n1"), "x"))));
        assertTrue(!one.sameAs(new Outcome.Passed()));
        assertTrue(new Outcome.Passed().sameAs(new Outcome.Passed()));
    }

    @Test
    void eventMonitorIsCalledOnlyAfterStepsWithEvents() {
        List<Integer> seen = new ArrayList<>();
        Invariant ofClients = new Invariant() {
            @Override
            public String id() {
                return "of-clients";
            }

            @Override
            public EventMonitor newMonitor() {
                seen.clear();
                return (cluster, acted) -> {
                    seen.add(cluster.clients().size());
                    return null;
                };
            }
        };
        String steps = "boot n1\ncommand c1 -> n1 put 0\nboot n2\ncommand c1 -> n2 put 1\nheal all\n";
        try (Coordinator c = new Coordinator(ToyTarget.of(2, Bug.NONE), List.of(ofClients), FIFO)) {
            c.run(1, script(steps), StepListener.NONE);
        }
        assertEquals(List.of(0, 1, 2), seen);
    }

    /** The defaults of {@code Cluster} are for tests. In the engine, they would give invariants wrong facts. */
    @Test
    void theClusterOfTheEngineUsesNoDefaultMethod() {
        Cluster cluster = Bench.up(1, NetworkKind.FIFO).world.cluster();
        assertEquals(List.of(), Stream.of(cluster.getClass().getMethods()).filter(Method::isDefault).toList());
    }
}
