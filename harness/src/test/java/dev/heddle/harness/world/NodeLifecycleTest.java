package dev.heddle.harness.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeLifecycleTest {
    private final Bench bench = new Bench(2, NetworkKind.FIFO, Timing.ASYNCHRONOUS);
    private final World world = bench.world;

    @Test
    void nodesAreDownBeforeTheirBoot() {
        Node node = bench.node("n1");
        assertFalse(node.up());
        assertEquals(0, node.incarnation());
        assertEquals(0, world.nodeSet().upCount());
        bench.send("n2", "n1", "from the dead");
        assertEquals(List.of(), world.history().created());
    }

    @Test
    void anIncarnationIsCountedAndKeepsWhatIsDurable() {
        bench.apply(new Boot("n1"));
        Node node = bench.node("n1");
        node.disk().write("synced");
        node.disk().sync();
        node.disk().write("lost");
        node.handle("volatile");
        bench.crash("n1");
        assertFalse(node.up());
        assertNull(node.handle());
        bench.recover("n1");
        assertTrue(node.up());
        assertEquals(2, node.incarnation());
        assertEquals(List.of("synced"), node.disk().records());
        assertEquals(List.of("start n1 1", "stop n1", "start n1 2"), bench.log);
        assertEquals(1, world.deliveries(), "a recovery is a fault, not a delivery");
    }

    @Test
    void randomValuesDifferByIncarnationButNotByRun() {
        bench.boot();
        long first = bench.node("n1").random().nextLong();
        long other = bench.node("n2").random().nextLong();
        bench.crash("n1");
        bench.recover("n1");
        long second = bench.node("n1").random().nextLong();
        assertNotEquals(first, second);
        assertNotEquals(first, other);

        world.stopAll();
        world.reset(0);
        bench.apply(new Boot("n1"));
        assertEquals(first, bench.node("n1").random().nextLong());
    }

    @Test
    void nodeThatIsDownHasNoEffects() {
        bench.boot();
        Endpoint endpoint = bench.node("n1").endpoint();
        bench.onStop = node -> {
            node.disk().write("too late");
            node.disk().sync();
            bench.send("n1", "n2", "too late");
            bench.arm("n1", "too late", 0);
            bench.submit("n1", "too late");
            world.port().respond(new Response(endpoint, bench.at("c1"), 0, new Reply("too late")));
            world.port().failed(new Failure(node.index(), "n1", new IllegalStateException("in postStop")));
        };
        bench.crash("n1");
        assertEquals(List.of(), bench.node("n1").disk().records());
        assertEquals(List.of(), world.history().created());
        assertEquals(List.of(), world.history().responses());
        assertEquals(List.of(), world.ready());
        assertNull(world.cluster().failure());
    }

    @Test
    void tasksRunOnceAndAreLostInACrash() {
        bench.boot();
        bench.apply(bench.submit("n1", "a"));
        bench.submit("n1/x", "b");
        bench.submit("n2", "c");
        bench.crash("n1");
        assertEquals(List.of("n1 a", "stop n1"), bench.log);
        assertEquals(List.of("c"), world.ready().stream().map(Pending::text).toList());
    }

    @Test
    void actingNodeIsKnownAfterEachStep() {
        bench.boot();
        assertEquals(1, world.acted());
        bench.apply(bench.send("n2", "n1", "a"));
        assertEquals(0, world.acted());
        bench.apply(new Command("c1", "n2", "x"));
        assertEquals(-1, world.acted());
        bench.crash("n2");
        assertEquals(1, world.acted());
        bench.cut("n1", "n2");
        assertEquals(-1, world.acted());
    }

    @Test
    void theRunningActorIsTheOneThatReceives() {
        bench.boot();
        ToyMessage[] seen = new ToyMessage[1];
        ToyMessage letter = new ToyMessage(bench.at("n1"), bench.at("n2/x"), "a", l -> {
            assertSame(bench.at("n2/x"), world.port().running());
            assertSame(bench.node("n2").random(), world.port().random());
            seen[0] = l;
        });
        world.port().send(letter);
        bench.apply(letter);
        assertSame(letter, seen[0]);
        assertNull(world.port().running());
    }

    @Test
    void keepsFirstFailurePerStepAndFirstUncontrolledBehaviorPerRun() {
        bench.boot();
        Failure one = new Failure(0, "n1", new IllegalStateException("one"));
        UncontrolledBehavior first = new UncontrolledBehavior("first", "", new Throwable());
        ToyMessage letter = new ToyMessage(bench.at("n1"), bench.at("n2"), "a", l -> {
            world.port().failed(one);
            world.port().failed(new Failure(1, "n2", new IllegalStateException("two")));
            world.port().uncontrolled(first);
            world.port().uncontrolled(new UncontrolledBehavior("second", "", new Throwable()));
        });
        world.port().send(letter);
        bench.apply(letter);
        assertSame(one, world.cluster().failure());
        assertSame(first, world.uncontrolled());
        bench.cut("n1", "n2");
        assertNull(world.cluster().failure());
        assertSame(first, world.uncontrolled());
        world.reset(1);
        assertNull(world.uncontrolled());
    }

    @Test
    void failureWithoutANodeIsRecorded() {
        bench.boot();
        Failure failure = new Failure(-1, "infrastructure", new IllegalStateException());
        world.port().failed(failure);
        assertSame(failure, world.cluster().failure());
    }

    @Test
    void namesAreFound() {
        bench.boot();
        bench.at("n1/x");
        assertEquals("n1", world.node("n1").name());
        assertNull(world.node("n1/x"));
        assertNull(world.node("c1"));
        bench.at("c1");
        assertNull(world.node("c1"), "a client is no node");
        assertEquals("n2", world.name(1));
        assertEquals(2, world.size());
    }

    @Test
    void aStateIsReadOnceBetweenTwoSteps() {
        bench.boot();
        List<NodeView> read = new ArrayList<>();
        bench.view = node -> {
            NodeView one = field -> field.accept("node", node.name());
            read.add(one);
            return one;
        };
        assertSame(world.cluster().view(0), world.cluster().view(0));
        assertEquals(List.of(world.cluster().view(0)), read);
        bench.apply(new Crash("n1"));
        assertNull(world.cluster().view(0));
        assertSame(world.cluster().view(1), read.get(1));
        bench.apply(new Recover("n1"));
        assertSame(world.cluster().view(0), read.get(2));
        world.stopAll();
        assertNull(world.cluster().view(0));
    }

    @Test
    void resetRestoresTheInitialState() {
        bench.boot();
        bench.send("n1", "n2", "a");
        bench.arm("n1", "t", World.EPOCH_NANOS + 5);
        bench.submit("n1", "j");
        bench.cut("n2", "n1");
        bench.apply(world.timer(0));
        world.stopAll();
        world.reset(9);
        assertEquals(9, world.seed());
        assertEquals(World.EPOCH_NANOS, world.nowNanos());
        assertEquals(0, world.nodeSet().upCount() + world.network().activeCount() + world.timerCount()
                + world.network().cuts());
        assertEquals(0, world.deliveries());
        assertEquals(List.of(), world.ready());
        assertEquals(List.of(), world.history().events());
        assertNull(world.channel("n1", "n2"));
        assertEquals("reset", bench.log.get(bench.log.size() - 1));
    }

    @Test
    void returnedCollectionsAreUnmodifiable() {
        bench.boot();
        bench.submit("n1", "j");
        assertThrows(UnsupportedOperationException.class, () -> world.ready().clear());
        assertThrows(UnsupportedOperationException.class, () -> world.nodes().clear());
        assertThrows(UnsupportedOperationException.class, () -> world.history().created().clear());
    }

    @Test
    void actionCannotBeRegisteredTwice() {
        bench.boot();
        ToyMessage letter = bench.send("n1", "n2", "a");
        String message =
                assertThrows(IllegalStateException.class, () -> world.port().send(letter)).getMessage();
        assertTrue(message.contains("'a'"), message);
        Timer timer = bench.arm("n1", "t", 0);
        bench.apply(timer);
        assertThrows(IllegalStateException.class, () -> world.port().arm(timer));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n 1", "n1/x", "a|b", "n\n", "#1", "->"})
    void aNameThatNoScheduleCanWriteIsRefused(String name) {
        assertThrows(
                IllegalArgumentException.class,
                () -> new WorldOptions(List.of("n1", name), NetworkKind.FIFO, Timing.ASYNCHRONOUS, Duration.ZERO));
    }

    @Test
    void requiresNodesWithDistinctNames() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new WorldOptions(List.of(), NetworkKind.FIFO, Timing.ASYNCHRONOUS, Duration.ZERO));
        assertThrows(
                IllegalArgumentException.class,
                () -> new WorldOptions(List.of("n1", "n1"), NetworkKind.FIFO, Timing.ASYNCHRONOUS, Duration.ZERO));
    }

    @Test
    void anExecutionIsFaultFreeUntilItsFirstFault() {
        Bench bench = Bench.up(2, NetworkKind.FIFO);
        bench.apply(new Command("c1", "n1", "a"));
        bench.deliverAll();
        assertTrue(bench.world.faultFree());
        bench.crash("n2");
        bench.recover("n2");
        assertFalse(bench.world.faultFree());
        bench.world.reset(1);
        assertTrue(bench.world.faultFree());
    }

    /** A command to a node that has not booted gets no response, which is not the target's fault. */
    @Test
    void executionWithACommandBeforeBootIsNotFaultFree() {
        Bench bench = new Bench(2, NetworkKind.FIFO, Timing.ASYNCHRONOUS);
        bench.apply(new Command("c1", "n1", "a"));
        assertFalse(bench.world.faultFree());
    }
}
