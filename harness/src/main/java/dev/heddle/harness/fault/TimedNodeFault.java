package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.replay.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.function.Predicate;

/** A fault of one node that lasts for a while, such as {@code pause n1 3s}. It exists only in simulated time. */
interface TimedNodeFault extends NodeAction {
    /** Creates the fault from the node's name and its length in milliseconds. */
    interface Factory {
        ExternalAction of(String node, long millis);
    }

    int NANOS = 1_000_000;
    double LONGEST_MILLIS = 60_000;

    /** Returns the length in milliseconds. */
    long millis();

    /**
     * Creates a {@link FaultKind} whose faults last a random time of up to a minute.
     *
     * @param hasEffect returns true if the fault can make a difference in the execution
     */
    static FaultKind kind(
            String verb, double low, double high, long shortestMillis, Predicate<World> hasEffect, Factory factory) {
        Move move = new Move.WhileBusy(verb, low, high) {
            /** A fault at a call should outlast something, such as a lease or the interval between commits. */
            private static final long SHORTEST_AIMED_MILLIS = 3_000;

            @Override
            public boolean needsSimulatedTime() {
                return true;
            }

            @Override
            public int count(World world) {
                return hasEffect.test(world) ? world.upCount() : 0;
            }

            @Override
            public Action at(World world, int i, Rng rng) {
                ExternalAction fault = draw(world.nodeThatIs(true, i), shortestMillis, rng);
                return fault.possible(world) ? fault : null;
            }

            @Override
            public ExternalAction before(Pending call, Rng rng) {
                return draw(call.caller(), SHORTEST_AIMED_MILLIS, rng);
            }

            private ExternalAction draw(Node node, long fromMillis, Rng rng) {
                return factory.of(node.name(), (long) rng.nextLogUniform(fromMillis, LONGEST_MILLIS));
            }
        };
        return new FaultKind(verb, new Verb(verb + " n1 3s", (form, rest) -> read(form, rest, factory)), move);
    }

    /** Parses the name of a node and a length. */
    static Event read(Form form, String rest, Factory factory) {
        int space = rest.indexOf(' ');
        if (space < 0) {
            throw form.mismatch();
        }
        return factory.of(form.name(rest.substring(0, space)), form.nanos(rest.substring(space + 1)) / NANOS);
    }

    /** Returns the length as text, such as {@code 3s}. */
    default String duration() {
        return Form.seconds(millis() * NANOS);
    }

    @Override
    default List<Event> milderForms() {
        return Form.rounder(millis()).stream().<Event>map(this::lasting).toList();
    }

    @Override
    default boolean possible(Node own) {
        return own.up();
    }

    @Override
    default boolean possible(World world) {
        return world.simulated() && NodeAction.super.possible(world);
    }
}
