package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.NetworkHost.DnsFailure;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A failure of the name server that one node asks. Names in the JDK's cache still resolve.
 *
 * @param millis the length of the failure in milliseconds, counted from the next lookup
 */
record DnsFault(DnsFailure failure, String node, long millis) implements TimedNodeFault {
    private static final long SHORTEST_MILLIS = 1_000;

    private static final Move MOVE = new Move.WhileBusy("dns", 0.005, 0.5) {
        @Override
        public int count(World world) {
            return world.nodes().get(0).host().isProcess() ? world.upCount() : 0;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            DnsFailure failure = DnsFailure.values()[rng.nextInt(DnsFailure.values().length)];
            Node node = world.nodeThatIs(true, i);
            return node.isService() ? null
                    : new DnsFault(failure, node.name(), (long) rng.nextLogUniform(SHORTEST_MILLIS, LONGEST_MILLIS));
        }
    };

    static final FaultKind KIND =
            new FaultKind("dns", Stream.of(DnsFailure.values()).map(DnsFault::verb).toList(), List.of(MOVE)).harsh()
                    .actingIf(world -> world.nodes().stream().anyMatch(node -> node.host().hasLookedUp()));

    private static Verb verb(DnsFailure failure) {
        return new Verb(new DnsFault(failure, "n1", 3_000).line(),
                (form, rest) -> TimedNodeFault.read(form, rest, (node, millis) -> new DnsFault(failure, node, millis)));
    }

    @Override
    public String line() {
        return "dns-" + failure.name().toLowerCase(Locale.ROOT) + " " + node + " " + duration();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "for " + duration() + " from the next DNS lookup of " + node + ", its lookups" + switch (failure) {
            case FAILS -> " fail";
            case SLOW -> " take 5s";
            case TIMEOUT -> " fail after 10s";
            case STALE -> " return the addresses of a minute ago";
        };
    }

    @Override
    public ExternalAction lasting(long otherMillis) {
        return new DnsFault(failure, node, otherMillis);
    }

    @Override
    public void applyTo(World world, Node own) {
        own.host().breakDns(failure, millis * NANOS);
    }
}
