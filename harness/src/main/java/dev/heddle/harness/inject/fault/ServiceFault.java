package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.inject.fault.TimedNodeFault.Type;
import dev.heddle.harness.inject.fault.TimedNodeFault.Victims;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.TimeModel;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Failure of a call to an external service or a database. A service may have carried out the call; a database has
 * stored nothing.
 *
 * <p>The fault has two forms. A {@link ThrowFault} fails the call that is due now. A search rarely hits that moment if
 * calls are a small fraction of all events. So this record marks one of the node's next calls in advance, and that call
 * fails whenever it happens.
 *
 * @param call the number of the failing request or reply, where 1 is the next
 */
public record ServiceFault(String node, int call) implements NodeAction {

    /** The highest value of {@code call} that a search chooses. */
    private static final int MAX_CALL = 8;

    private static final Move NOW = new Move("service", 0.01, 1) {
        @Override
        public int count(World world) {
            return world.ready().isEmpty() ? 0 : calls(world.ready(), world.model()).size();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            return ThrowFault.attempt(calls(world.ready(), world.model()).get(i));
        }
    };

    private static final Move LATER = new Move.WhileBusy("fail-call", 0.005, 0.5) {
        @Override
        public boolean needsSimulatedTime() {
            return true;
        }

        @Override
        public int count(World world) {
            return world.nodeSet().upCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Node node = world.nodeSet().thatIs(true, i);
            return node.failingCall() > 0 || node.isService() ? null
                    : new ServiceFault(node.name(), rng.nextBetween(1, MAX_CALL));
        }

        @Override
        public @Nullable ExternalAction before(Pending call, Rng rng) {
            return call.isServiceExchange() ? new ServiceFault(call.caller().name(), 1) : null;
        }
    };

    static final FaultKind KIND = new FaultKind(
            "service", List.of(new Verb("fail-call n1 #2", ServiceFault::read)), List.of(NOW, LATER)).harsh()
            .with(Impairment.CUT_OFF_REPLY, Impairment.CLOSE_ON_REUSE)
            .actingOn(world -> !world.simulated() || world.time().usesServices());

    /** A database whose free connections are all taken by other clients. It rejects only new connections. */
    private static final Type FULL = new Type("too-many-connections",
            "other clients use up all connections available to %s for %s", Victims.CLIENTS_OF_SERVER,
            (world, node, nanos) -> node.fullUntilNanos(Math.max(node.fullUntilNanos(), world.nowNanos() + nanos)));

    private static final Move FILL = new Move.WhileBusy(FULL.word(), 0.0005, 0.025) {
        private static final long SHORTEST_MILLIS = 100;

        @Override
        public int count(World world) {
            return databases(world.nodes()).size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return FULL.draw(databases(world.nodes()).get(i), SHORTEST_MILLIS, rng);
        }
    };

    static final FaultKind TOO_MANY_CONNECTIONS = new FaultKind(FULL.word(), FULL.verb(), FILL).harsh()
            .onlyIf(world -> FILL.count(world) > 0);

    private static List<Node> databases(List<Node> nodes) {
        return nodes.stream().filter(node -> node.up() && node.limitsConnections()).toList();
    }

    /** Returns the calls that can complete now. In simulated time, that is at most the call that is due next. */
    private static List<Pending> calls(List<Pending> ready, TimeModel model) {
        return ready.stream()
                .filter(Pending::isServiceExchange)
                .filter(model::allows)
                .toList();
    }

    private static Event read(Form form, String rest) {
        if (!rest.matches("\\S+ #[1-9][0-9]{0,8}")) {
            throw form.mismatch();
        }
        String[] parts = rest.split(" #");
        return new ServiceFault(form.name(parts[0]), Integer.parseInt(parts[1]));
    }

    @Override
    public String line() {
        return "fail-call " + node + " #" + call;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return (call == 1 ? "" : "after " + Quantity.of(call - 1, "more message") + ", ")
                + "the next request or reply of " + node + " will be lost";
    }

    @Override
    public Optional<String> wordsAbout(String message) {
        return Optional.of(message + " will be lost");
    }

    @Override
    public List<Event> milderForms() {
        return call == 1 ? List.of() : List.of(new ServiceFault(node, 1));
    }

    @Override
    public boolean possible(Node own) {
        return own.up();
    }

    @Override
    public void applyTo(World world, Node own) {
        own.failingCall(call);
        world.port().calls().faults()
                .hitsNextArrival(step -> step.isServiceExchange() && step.caller() == own && own.failingCall() == 1);
    }
}
