package dev.heddle.harness.run;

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

/** A wrapper that records whether a monitor got any data to check. */
final class ObservedCluster implements Cluster {
    private final Cluster cluster;
    private boolean looked;
    private boolean shown;

    ObservedCluster(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns true if the monitor asked for states or commands and never got any. */
    boolean blank() {
        return looked && !shown;
    }

    boolean hasShownData() {
        return shown;
    }

    private <T> T record(T value, boolean present) {
        looked = true;
        shown |= present;
        return value;
    }

    @Override
    public NodeView view(int node) {
        NodeView view = cluster.view(node);
        return record(view, view != null);
    }

    @Override
    public long revision(int node) {
        return cluster.revision(node);
    }

    @Override
    public List<ClientEvent> clients() {
        List<ClientEvent> events = cluster.clients();
        return record(events, !events.isEmpty());
    }

    /** Returns the failure of the step. Its absence also counts as data. */
    @Override
    public Failure failure() {
        return record(cluster.failure(), true);
    }

    @Override
    public List<LostMessage> lostMessages() {
        return record(cluster.lostMessages(), true);
    }

    @Override
    public ChangedMessage changedMessage() {
        return record(cluster.changedMessage(), true);
    }

    @Override
    public Deadlock deadlock() {
        return record(cluster.deadlock(), true);
    }

    @Override
    public boolean isInHandler(int node, Object state) {
        return cluster.isInHandler(node, state);
    }

    @Override
    public int size() {
        return cluster.size();
    }

    @Override
    public String name(int node) {
        return cluster.name(node);
    }

    @Override
    public boolean startedBeforeCommands() {
        return cluster.startedBeforeCommands();
    }

    @Override
    public String text(Object value) {
        return cluster.text(value);
    }

    @Override
    public boolean connected(int from, int to) {
        return cluster.connected(from, to);
    }

    @Override
    public boolean simulated() {
        return cluster.simulated();
    }

    @Override
    public long nowNanos() {
        return cluster.nowNanos();
    }

    @Override
    public boolean isInFairEnd() {
        return cluster.isInFairEnd();
    }

    @Override
    public boolean faultFree() {
        return cluster.faultFree();
    }

    @Override
    public boolean hasPersisted() {
        return cluster.hasPersisted();
    }

    @Override
    public long lastFaultNanos() {
        return cluster.lastFaultNanos();
    }

    @Override
    public DataRace race() {
        return record(cluster.race(), true);
    }

    @Override
    public List<Leftover> leftovers() {
        return cluster.leftovers();
    }

    @Override
    public List<Object> otherActors(int node) {
        return cluster.otherActors(node);
    }

    @Override
    public void remark(Remark remark) {
        cluster.remark(remark);
    }

    @Override
    public boolean ranApplication() {
        return cluster.ranApplication();
    }
}
