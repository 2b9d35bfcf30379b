package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A single-node fault with a duration, such as {@code pause n1 3s}. It needs simulated timing. Its types are
 * defined in {@link Faults}.
 *
 * @param millis the duration in milliseconds
 */
record TimedNodeFault(Type type, String node, long millis) implements NodeAction {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double LONGEST_MILLIS = 60_000;
    /** The minimum duration of a fault that targets a call. It should outlast a lease or a commit interval. */
    private static final long SHORTEST_AIMED_MILLIS = 3_000;

    /** The effect of a fault on a node that is up. */
    interface Impact {
        void apply(World world, Node node, long nanos);
    }

    /** The nodes that a fault can hit. */
    enum Victims {
        ANY_NODE,
        /** The nodes of the application, and no servers or clients. */
        APPLICATION,
        /** All nodes except services, because services do not call each other. */
        CALLERS,
        /** The clients of a server. The server itself stays healthy, so this does not count as a server fault. */
        CLIENTS_OF_SERVER
    }

    /**
     * @param word the first word of the fault's line in schedules
     * @param sentence the format of its line in explanations; the arguments are the node and the duration
     */
    record Type(String word, String sentence, Victims victims, Impact impact) {
        Verb verb() {
            return new Verb(word + " n1 3s", (form, rest) -> {
                String[] parts = rest.split(" ", 2);
                if (parts.length < 2) {
                    throw form.mismatch();
                }
                return new TimedNodeFault(this, form.name(parts[0]), form.nanos(parts[1]) / NANOS_PER_MILLI);
            });
        }

        /** Returns a fault with a random duration of up to a minute. */
        TimedNodeFault draw(Node node, long shortestMillis, Rng rng) {
            return new TimedNodeFault(this, node.name(), (long) rng.nextLogUniform(shortestMillis, LONGEST_MILLIS));
        }

        /**
         * Returns a fault that the search injects into random nodes, and just before calls.
         *
         * @param low the lowest weight that is drawn for an execution; a delivery has weight 1
         * @param high the highest weight
         * @param hasEffect returns true if the fault can make a difference in the execution
         */
        FaultKind atRandom(double low, double high, long shortestMillis, Predicate<World> hasEffect) {
            return new FaultKind(word, verb(), new Move.WhileBusy(word, low, high) {
                @Override
                public boolean needsSimulatedTime() {
                    return true;
                }

                @Override
                public int count(World world) {
                    return hasEffect.test(world) ? world.nodeSet().upCount() : 0;
                }

                @Override
                public @Nullable Action at(World world, int i, Rng rng) {
                    TimedNodeFault fault = draw(world.nodeSet().thatIs(true, i), shortestMillis, rng);
                    return fault.possible(world) ? fault : null;
                }

                @Override
                public ExternalAction before(Pending call, Rng rng) {
                    return draw(call.caller(), SHORTEST_AIMED_MILLIS, rng);
                }
            }).onlyIf(hasEffect).upTo(skew -> Duration.ofMillis((long) LONGEST_MILLIS));
        }
    }

    private String duration() {
        return Form.seconds(millis * NANOS_PER_MILLI);
    }

    @Override
    public String line() {
        return type.word + " " + node + " " + duration();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return String.format(Locale.ROOT, type.sentence, node, duration());
    }

    @Override
    public Optional<String> wordsAbout(String message) {
        return type.victims == Victims.CALLERS
                ? Optional.of(message + " takes " + duration() + " longer")
                : Optional.empty();
    }

    @Override
    public ExternalAction lasting(long otherMillis) {
        return new TimedNodeFault(type, node, otherMillis);
    }

    @Override
    public List<Event> milderForms() {
        return Form.rounder(millis).stream().<Event>map(this::lasting).toList();
    }

    @Override
    public boolean hitsServers(World world) {
        return type.victims != Victims.CLIENTS_OF_SERVER && NodeAction.super.hitsServers(world);
    }

    @Override
    public boolean possible(Node own) {
        if (type.victims == Victims.APPLICATION && own.isServer()) {
            return false;
        }
        return own.up() && !(type.victims == Victims.CALLERS && own.isService());
    }

    @Override
    public boolean possible(World world) {
        return world.simulated() && NodeAction.super.possible(world);
    }

    @Override
    public void applyTo(World world, Node own) {
        type.impact.apply(world, own, millis * NANOS_PER_MILLI);
    }
}
