package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.SlowPeers;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A service that answers each call late for a while, such as {@code slow-peer db by 0.9s for 30s}.
 *
 * @param peer the service's name in {@link SlowPeers}
 */
public record SlowPeer(String peer, Duration delay, Duration length) implements ExternalAction {
    public static final String NAME = "slow-peer";
    static final Verb VERB = new Verb(NAME + " db by 0.9s for 30s", SlowPeer::read);

    private static final long SHORTEST_DELAY_MILLIS = 100;
    private static final long LONGEST_DELAY_MILLIS = 30_000;
    private static final long SHORTEST_MILLIS = 5_000;
    private static final long LONGEST_MILLIS = 60_000;

    static final Move MOVE = new Move.WhileBusy(NAME, 0.0005, 0.025) {
        @Override
        public boolean needsSimulatedTime() {
            return true;
        }

        @Override
        public int count(World world) {
            return world.network().slowPeers().called().size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return draw(world.network().slowPeers().called().get(i), rng);
        }
    };

    /** Returns a fault with a random delay, and a random length of up to a minute. */
    public static SlowPeer draw(String peer, Rng rng) {
        long delayMillis = (long) rng.nextLogUniform(SHORTEST_DELAY_MILLIS, LONGEST_DELAY_MILLIS);
        long millis = (long) rng.nextLogUniform(SHORTEST_MILLIS, LONGEST_MILLIS);
        return new SlowPeer(peer, Duration.ofMillis(delayMillis), Duration.ofMillis(millis));
    }

    private static Event read(Form form, String rest) {
        if (!rest.matches("\\S+ by \\S+ for \\S+")) {
            throw form.mismatch();
        }
        String[] words = rest.split(" ");
        return new SlowPeer(words[0], Duration.ofNanos(form.nanos(words[2])), Duration.ofNanos(form.nanos(words[4])));
    }

    @Override
    public String line() {
        return NAME + " " + peer + " by " + Form.seconds(delay.toNanos()) + " for " + Form.seconds(length.toNanos());
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return peer + " answers each call " + Form.seconds(delay.toNanos()) + " late, for "
                + Form.seconds(length.toNanos());
    }

    /** Returns no node, because the fault marks only the callers that it delays. */
    @Override
    public List<String> nodes() {
        return List.of();
    }

    @Override
    public SlowPeer lasting(long otherMillis) {
        return new SlowPeer(peer, delay, Duration.ofMillis(otherMillis));
    }

    @Override
    public List<Event> milderForms() {
        Stream<Event> shorter = Form.rounder(length.toMillis()).stream().map(this::lasting);
        Stream<Event> faster = Form.rounder(delay.toMillis()).stream()
                .map(millis -> new SlowPeer(peer, Duration.ofMillis(millis), length));
        return Stream.concat(shorter, faster).toList();
    }

    @Override
    public boolean possible(World world) {
        Node node = world.node(peer);
        boolean exists = (node != null && node.isService()) || world.network().slowPeers().wasCalled(peer);
        return world.simulated() && exists;
    }

    @Override
    public String blockedReason(World world) {
        List<String> known = world.network().slowPeers().called();
        return "no service named " + peer + " has been called so far"
                + (known.isEmpty() ? "" : " (called: " + String.join(", ", known) + ")");
    }

    @Override
    public void applyTo(World world) {
        world.operator().slowDown(peer, delay.toNanos(), length.toNanos());
    }
}
