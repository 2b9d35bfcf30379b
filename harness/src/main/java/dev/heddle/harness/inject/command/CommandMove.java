package dev.heddle.harness.inject.command;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A move that issues client commands. A command goes to a random node or, with a probability drawn for each execution,
 * to the node that last served the client.
 */
public final class CommandMove extends Move {
    public static final String NAME = "command";

    private final Workload workload;
    private final int clients;
    /** The nodes that accept commands, or null until the first command is issued. */
    private @Nullable Addressees addressees;
    private int left;
    private int issued;
    /** The fraction of commands that go to the node that last served their client. It is drawn at its first use. */
    private OptionalDouble returnShare = OptionalDouble.empty();
    private int clientEventsRead;
    private final Map<String, Integer> serving = new HashMap<>();

    public CommandMove(Workload workload, int clients) {
        super(NAME, 0.02, 1);
        this.workload = workload;
        this.clients = clients;
    }

    /** Sets the number of commands that clients may issue. */
    public CommandMove allow(int commands) {
        left = workload == Workload.NONE ? 0 : commands;
        return this;
    }

    /** Returns the number of commands that clients may still issue. */
    public int left() {
        return left;
    }

    /** Returns an extra command that does not count towards the limit, or an empty list if none is possible. */
    public List<Action> extra(World world, Rng rng) {
        int allowed = left;
        List<Action> command = allow(1).next(world, rng);
        left = allowed;
        return command;
    }

    /** Returns a command for a random node, or an empty list if none is possible. */
    public List<Action> next(World world, Rng rng) {
        int count = count(world);
        return Stream.ofNullable(count == 0 ? null : at(world, rng.nextInt(count), rng)).toList();
    }

    /** Like {@link #next}, but prefers the given node. */
    public List<Action> nextNear(@Nullable Node node, World world, Rng rng) {
        for (int i = 0; i < count(world); i++) {
            if (addressees(world.nodeSet()).up(i) == node) {
                return Stream.ofNullable(at(world, i, rng)).toList();
            }
        }
        return next(world, rng);
    }

    @Override
    public int count(World world) {
        return left == 0 ? 0 : addressees(world.nodeSet()).upCount();
    }

    private Addressees addressees(NodeSet nodeSet) {
        if (addressees == null) {
            addressees = new Addressees(nodeSet, workload);
        }
        return addressees;
    }

    @Override
    public @Nullable Action at(World world, int i, Rng rng) {
        Workload.Draw command = draw(rng);
        if (command == null) {
            return null;
        }
        String client = "c" + (1 + rng.nextInt(clients));
        Node server = serving(client, world);
        Node chosen = server != null && drawReturn(rng) ? server : addressees(world.nodeSet()).up(i);
        Node receiver = receiver(command, chosen, world.nodes(), rng);
        return receiver == null ? null : new Command(client, receiver.name(), command.text()).masked(world.operator());
    }

    /** Returns the chosen node if it accepts the command, otherwise a random node that does, or null. */
    private static @Nullable Node receiver(Workload.Draw command, Node chosen, List<Node> nodes, Rng rng) {
        if (command.receivers().test(chosen.name())) {
            return chosen;
        }
        List<Node> others = nodes.stream()
                .filter(node -> node.up() && command.receivers().test(node.name()))
                .toList();
        return others.isEmpty() ? null : others.get(rng.nextInt(others.size()));
    }

    private boolean drawReturn(Rng rng) {
        if (returnShare.isEmpty()) {
            returnShare = OptionalDouble.of(rng.nextDouble());
        }
        return rng.chance(returnShare.getAsDouble());
    }

    /** Returns the node that last served the client, or null if there is none or it is down. */
    private @Nullable Node serving(String client, World world) {
        List<ClientEvent> events = world.clients();
        for (; clientEventsRead < events.size(); clientEventsRead++) {
            if (events.get(clientEventsRead) instanceof ClientEvent.Replied reply && workload.serves(reply.text())) {
                serving.put(reply.client(), reply.node());
            }
        }
        Integer index = serving.get(client);
        if (index == null) {
            return null;
        }
        Node node = world.nodes().get(index);
        return node.up() && addressees(world.nodeSet()).contains(node) ? node : null;
    }

    private Workload.@Nullable Draw draw(Rng rng) {
        Workload.Draw command = workload.next(issued, rng);
        if (command == null) {
            left = 0;
        } else {
            left--;
            issued++;
        }
        return command;
    }
}
