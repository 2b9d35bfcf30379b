package dev.heddle.akka;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.dispatch.Envelope;
import com.typesafe.config.Config;
import dev.heddle.akka.persistence.Database;
import dev.heddle.api.Definition;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.PrintedText;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;

/** A cluster under test, with one actor system per node. All nodes run on the engine's thread. */
final class ClusterSystem extends ScenarioSystem {
    final Database database = new Database();
    final Orchestrator orchestrator;
    private final List<ClusterNode> nodes = new ArrayList<>();

    ClusterSystem(Definition definition, Config config, ClassLoader loader, World world) {
        super(definition, config, loader, world);
        if (!world.simulated() || world.udp()) {
            throw HookError.wrong("the scenario", "is a cluster, which needs simulated time and the"
                    + " fifo network; remove --timing and --network");
        }
        orchestrator = new Orchestrator(world, nodes);
        PrintedText.capture();
        world.port().log().source(() -> Advice.current() == null ? null : Advice.current().owner());
        world.nodes().forEach(node -> nodes.add(new ClusterNode(this, node)));
        StaticCounters.reset();
    }

    /** Gives all nodes their addresses, since a node can be mentioned before it starts. */
    void assignAddresses(List<String> seeds, String systemName) {
        nodes.forEach(node -> node.assignAddress(seeds, systemName));
    }

    /** Returns the node at an address, or null. */
    ClusterNode at(Address address) {
        for (ClusterNode node : nodes) {
            if (address.equals(node.address())) {
                return node;
            }
        }
        return null;
    }

    /** Returns the name of the node at an address such as {@code akka://cluster@n1:2551}. */
    String nameAt(String uri) {
        return nodes.stream().filter(node -> uri.equals(String.valueOf(node.address()))).map(ClusterNode::name)
                .findFirst().orElse(uri);
    }

    private ClusterNode of(Node node) {
        return nodes.get(node.index());
    }

    @Override
    public void start(Node node) {
        of(node).start();
    }

    @Override
    public void stop(Node node) {
        of(node).crash();
    }

    @Override
    Message message(Endpoint client, Node node, String text, int operation) {
        ClusterNode receiver = of(node);
        if (receiver.system() == null) {
            return new LostCommand(client, node.endpoint(), text);
        }
        ClientRef ref = receiver.clients().of(client, operation);
        Envelope envelope = Envelope.apply(contents(text, ref), ref, receiver.system());
        return new AkkaMessage.Command(client, receiver, envelope, receiver.controller().texts(), text);
    }

    @Override
    public NodeView view(Node node) {
        ClusterNode own = of(node);
        return own.system() == null ? null : own.view();
    }

    @Override
    public boolean terminated(Node node) {
        ActorSystem system = of(node).system();
        return system == null || system.whenTerminated().isCompleted();
    }

    @Override
    public void reset() {
        definition.resetStandIns();
        database.clear();
        nodes.forEach(ClusterNode::reset);
        StaticCounters.reset();
    }

    @Override
    public void close() {
        // A crash of a node leaves nothing to close.
    }

    /** A command for a node that is not listening. */
    private static final class LostCommand extends Message {
        private final String text;

        LostCommand(Endpoint client, Endpoint node, String text) {
            super(client, node);
            this.text = text;
        }

        @Override
        protected void perform() {}

        @Override
        protected Message copy() {
            return new LostCommand(from(), to(), text);
        }

        @Override
        protected String describe() {
            return text;
        }
    }
}
