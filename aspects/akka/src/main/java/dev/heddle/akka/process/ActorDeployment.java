package dev.heddle.akka.process;

import com.typesafe.config.Config;
import dev.heddle.akka.persistence.Database;
import dev.heddle.api.internal.Definition;
import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.system.process.Deployment;
import dev.heddle.system.process.ProcessHost;
import dev.heddle.system.process.Resident;
import java.util.ArrayList;
import java.util.List;

/** The state that the actor systems of all processes share: their addresses, their database, and their discovery. */
public final class ActorDeployment implements Deployment, NodeHost.Environment {

    private final Definition definition;
    private final World world;
    private final SimulatedJvm jvm;
    private final Database database = new Database();
    private final List<Machine> machines = new ArrayList<>();
    /** The running process of each node, or null. */
    private final List<NodeHost> hosts = new ArrayList<>();
    private final Discovery discovery;
    private NodeAddresses addresses;

    /** @param overrides the settings that override the application's */
    public ActorDeployment(Definition definition, Config overrides, World world, SimulatedJvm jvm) {
        this.definition = definition;
        this.world = world;
        this.jvm = jvm;
        discovery = new Discovery(world, hosts);
        for (Node node : world.nodes()) {
            machines.add(new Machine(node, overrides));
            hosts.add(null);
        }
        reset();
    }

    @Override
    public Resident start(ProcessHost host) {
        int node = host.process().node().index();
        hosts.set(node, new NodeHost(machines.get(node), host, this));
        return hosts.get(node);
    }

    @Override
    public void reset() {
        addresses = new NodeAddresses(world.nodes(), definition.identicalNodes, jvm.tcp());
        database.clear();
        machines.forEach(machine -> machine.durableData.clear());
    }

    @Override
    public Definition definition() {
        return definition;
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public NodeAddresses addresses() {
        return addresses;
    }

    @Override
    public NodeWire wire(Node node) {
        return hosts.get(node.index()) == null ? null : hosts.get(node.index()).wire;
    }

    @Override
    public Endpoint client(String name) {
        return world.client(name);
    }

    @Override
    public void discover(NodeHost host) {
        discovery.discover(host);
    }

    @Override
    public void ended(Node node) {
        hosts.set(node.index(), null);
    }
}
