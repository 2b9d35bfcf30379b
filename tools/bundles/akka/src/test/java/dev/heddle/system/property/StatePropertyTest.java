package dev.heddle.system.property;

import static dev.heddle.api.akka.Actors.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.akka.ActorSpec;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class StatePropertyTest {
    private final ActorSpec<String, String> a = node("a", n -> "never started");
    private final ActorSpec<String, String> b = node("b", n -> "never started");

    /** Returns a cluster whose nodes have these states. */
    private static Cluster with(IntFunction<NodeView> state) {
        return (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class},
                (cluster, method, arguments) -> switch (method.getName()) {
                    case "view" -> state.apply((int) arguments[0]);
                    case "size" -> 2;
                    case "isInHandler" -> false;
                    case "text" -> String.valueOf(arguments[0]);
                    default -> method.getReturnType() == boolean.class ? true : null;
                });
    }

    private static Monitor monitor(Scenario scenario) {
        return PropertyCompiler.define(ScenarioSpec.of(scenario), List.of()).invariants.get(0).newMonitor();
    }

    @Test
    void isJudgedOnlyIfAllNodesThatItReadsAreUp() {
        Scenario scenario = Scenario.of(a, b).always("same", s -> s.of(a) == s.of(b));
        NodeView state = field -> {};
        for (int nodes = 0; nodes <= 2; nodes++) {
            int up = nodes;
            Monitor monitor = monitor(scenario);
            assertNull(monitor.afterStep(with(node -> node < up ? state : null), 0));
            assertEquals(nodes == 2, monitor.judged(), nodes + " up");
        }
    }

    @Test
    void aPropertyOfTheEndRemembersEarlierSteps() {
        Monitor monitor = monitor(Scenario.of(a, b).eventually(
                "kept", Duration.ofSeconds(1), TreeSet<String>::new, (seen, s) -> {
                    seen.add(s.of(a));
                    return seen.size() == 1;
                }));
        assertNull(monitor.afterStep(with(node -> new ActorView(null, "first", 1)), 0));
        Cluster later = with(node -> new ActorView(null, "second", 1));
        assertNull(monitor.afterStep(later, 0), "need not hold yet");
        assertEquals("a is second; memory is [first, second]", monitor.atEnd(later, true).detail());
    }

    /** Rendering states costs much more than checking the property. */
    @Test
    void statesBecomeTextOnlyForAViolation() {
        Monitor monitor = monitor(Scenario.of(a, b).eventually(
                "gone", Duration.ofSeconds(1), TreeSet<String>::new, (seen, s) -> s.of(a) == null));
        Cluster cluster = with(node -> field -> {
            throw new IllegalStateException("the state became text");
        });
        assertNull(monitor.afterStep(cluster, 0));
        assertTrue(monitor.awaits(cluster));
        assertThrows(IllegalStateException.class, () -> monitor.atEnd(cluster, true));
    }

    @Test
    void aViolationCountsTheCrashesOfNodesThatCrashed() {
        Monitor monitor = monitor(Scenario.of(a, b).never("crashes", s -> s.crashes(a) + s.crashes(b) > 1));
        assertNull(monitor.afterStep(with(node -> new ActorView(null, "", node + 1)), 0));
        assertEquals("b.crashes is 2",
                monitor.afterStep(with(node -> new ActorView(null, "", 2 * node + 1)), 0).detail());
    }
}
