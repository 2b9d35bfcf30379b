package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.fault.TimedNodeFault.Type;
import dev.heddle.harness.inject.fault.TimedNodeFault.Victims;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.NetworkHost.DnsFailure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Failures of the name server that one node uses. Their duration is measured from the next lookup. Names in the JDK's
 * cache still resolve.
 */
final class DnsFaults {
    private static final long SHORTEST_MILLIS = 1_000;
    private static final List<Type> TYPES = Stream.of(DnsFailure.values()).map(DnsFaults::type).toList();

    private static final Move MOVE = new Move.WhileBusy("dns", 0.005, 0.5) {
        @Override
        public int count(World world) {
            return world.nodes().get(0).host().isProcess() ? world.nodeSet().upCount() : 0;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Type type = TYPES.get(rng.nextInt(TYPES.size()));
            Node node = world.nodeSet().thatIs(true, i);
            return node.isService() ? null : type.draw(node, SHORTEST_MILLIS, rng);
        }
    };

    static final FaultKind KIND = new FaultKind("dns", TYPES.stream().map(Type::verb).toList(), List.of(MOVE)).harsh()
            .onlyIf(world -> world.nodes().get(0).host().isProcess())
            .actingOn(world -> world.nodes().stream().anyMatch(node -> node.host().hasLookedUp()));

    private DnsFaults() {}

    private static Type type(DnsFailure failure) {
        String sentence = "for %2$s, starting with its next lookup, %1$s's DNS lookups " + switch (failure) {
            case FAILS -> "fail";
            case SLOW -> "take 5s";
            case TIMEOUT -> "fail after 10s";
            case STALE -> "return addresses that are a minute out of date";
        };
        return new Type("dns-" + failure.name().toLowerCase(Locale.ROOT), sentence, Victims.ANY_NODE,
                (world, node, nanos) -> node.host().breakDns(failure, nanos));
    }
}
