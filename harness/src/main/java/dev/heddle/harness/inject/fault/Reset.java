package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.LinkAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reset of the connection from one node to another, which loses all messages in flight. */
public record Reset(String from, String to) implements LinkAction {
    private static final Move MOVE = new Move("reset", 0.001, 0.05) {
        @Override
        public List<Event> insertions(List<String> nodes) {
            List<Event> resets = new ArrayList<>();
            for (String from : nodes) {
                nodes.stream().filter(to -> !to.equals(from)).forEach(to -> resets.add(new Reset(from, to)));
            }
            return resets;
        }

        @Override
        public int count(World world) {
            int total = 0;
            for (int c = 0; c < world.network().activeCount(); c++) {
                total += betweenNodes(world.network().active(c)) ? 1 : 0;
            }
            return world.udp() ? 0 : total;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            int matches = 0;
            for (int c = 0; c < world.network().activeCount(); c++) {
                Channel channel = world.network().active(c);
                if (!betweenNodes(channel)) {
                    continue;
                }
                if (matches == i) {
                    return new Reset(channel.from().requireNode().name(), channel.to().requireNode().name());
                }
                matches++;
            }
            throw new IndexOutOfBoundsException(i);
        }
    };
    public static final FaultKind KIND =
            new FaultKind("reset", LinkAction.verb("reset", Reset::new), MOVE).on(NetworkKind.FIFO)
                    .with(Impairment.CUT_OFF, Impairment.DISCONNECT)
                    .onlyIf(world -> world.size() > 1 && world.network().wasUsed());

    private static boolean betweenNodes(Channel channel) {
        return channel.crossing() && channel.from().node() != null;
    }

    @Override
    public String line() {
        return "reset " + from + " -> " + to;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the connection from " + from + " to " + to + " is reset";
    }

    @Override
    public boolean possible(Network network, Node source, Node target) {
        return network.keepsOrder();
    }

    @Override
    public void applyTo(World world) {
        world.network().breakConnection(world.requireNode(from), world.requireNode(to));
    }
}
