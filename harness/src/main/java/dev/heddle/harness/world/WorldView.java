package dev.heddle.harness.world;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Leftover;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Remark;
import java.util.List;

/** A world as its invariants read it. */
final class WorldView implements Cluster {

    private static final int NONE = Integer.MIN_VALUE;

    private final World world;
    /** The node whose view was read last, and that view. All invariants read the same node after a step. */
    private int viewed = NONE;
    private NodeView view;

    WorldView(World world) {
        this.world = world;
    }

    /** Forgets the view, because a step may have changed the node. */
    void forget() {
        viewed = NONE;
    }

    @Override
    public int size() {
        return world.size();
    }

    @Override
    public String name(int node) {
        return world.name(node);
    }

    @Override
    public long nowNanos() {
        return world.nowNanos();
    }

    @Override
    public boolean simulated() {
        return world.simulated();
    }

    @Override
    public boolean isInFairEnd() {
        return world.fairEnd().isRunning();
    }

    @Override
    public boolean faultFree() {
        return world.faultFree();
    }

    @Override
    public List<ClientEvent> clients() {
        return world.clients();
    }

    @Override
    public NodeView view(int node) {
        if (node != viewed) {
            Node read = world.nodes().get(node);
            view = read.up() ? world.system.view(read) : null;
            viewed = node;
        }
        return view;
    }

    @Override
    public String text(Object value) {
        return world.system.text(value);
    }

    @Override
    public boolean startedBeforeCommands() {
        return world.operator().startedFirst == size();
    }

    @Override
    public long revision(int node) {
        Node read = world.nodes().get(node);
        return read.up() ? world.system.revision(read) : -1;
    }

    @Override
    public boolean ranApplication() {
        return world.context.ranApplication();
    }

    @Override
    public boolean hasPersisted() {
        return world.history().hasPersisted();
    }

    @Override
    public long lastFaultNanos() {
        return world.failures.lastFaultNanos();
    }

    @Override
    public Failure failure() {
        return world.failures.failure();
    }

    @Override
    public List<LostMessage> lostMessages() {
        return world.failures.lostMessages();
    }

    @Override
    public ChangedMessage changedMessage() {
        return world.failures.changed();
    }

    @Override
    public boolean isInHandler(int node, Object state) {
        return world.system.isInHandler(world.nodes().get(node), state);
    }

    @Override
    public Deadlock deadlock() {
        return world.failures.deadlock();
    }

    @Override
    public boolean connected(int from, int to) {
        return !world.network().isCut(world.nodes().get(from), world.nodes().get(to));
    }

    @Override
    public DataRace race() {
        return world.failures.race();
    }

    @Override
    public List<Leftover> leftovers() {
        return world.census().leftovers();
    }

    @Override
    public List<Object> otherActors(int node) {
        Node read = world.nodes().get(node);
        return read.up() ? world.system.otherActors(read) : List.of();
    }

    @Override
    public void remark(Remark remark) {
        world.port().remark(remark);
    }
}
