package dev.heddle.invariants;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Nodes {@code n1}, {@code n2}, … whose views a test sets; all are down at first. */
final class FakeCluster implements Cluster {
    final NodeView[] views;
    final List<ClientEvent> clients = new ArrayList<>();
    Failure failure;
    Deadlock deadlock;
    boolean faultFree = true;
    int excusedOperation = -1;
    boolean simulated;
    boolean startedBeforeCommands = true;
    /** The cut links, in the form {@code n1 -> n2}. */
    final Set<String> cut = new TreeSet<>();
    long nowNanos;
    long revision = -1;

    FakeCluster(int nodes) {
        views = new NodeView[nodes];
    }

    @Override
    public int size() {
        return views.length;
    }

    @Override
    public String name(int node) {
        return "n" + (node + 1);
    }

    @Override
    public NodeView view(int node) {
        return views[node];
    }

    @Override
    public long revision(int node) {
        return revision;
    }

    @Override
    public List<ClientEvent> clients() {
        return clients;
    }

    @Override
    public boolean connected(int from, int to) {
        return !cut.contains(name(from) + " -> " + name(to));
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public boolean simulated() {
        return simulated;
    }

    @Override
    public boolean startedBeforeCommands() {
        return startedBeforeCommands;
    }

    @Override
    public boolean faultFree() {
        return faultFree;
    }

    @Override
    public Deadlock deadlock() {
        return deadlock;
    }

    @Override
    public Failure failure() {
        return failure;
    }

    @Override
    public boolean excusesMissingReply(int operation) {
        return operation == excusedOperation;
    }
}
