package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** A Raft safety property. Each instance keeps the history of one execution. */
abstract class RaftProperty {

    /** Checks a node that has acted and is up. Returns the violation, or null if the property holds. */
    abstract Violation check(Cluster cluster, int node, RaftView view);

    /** Forgets the last state of a node that is down. The history of the execution is kept. */
    void down(int node) {}

    /** Returns false if the execution gave the property nothing to check. */
    boolean judged() {
        return true;
    }

    /** Returns the names of the nodes without duplicates. */
    static List<String> names(Cluster cluster, int node, int other) {
        return node == other ? List.of(cluster.name(node)) : List.of(cluster.name(node), cluster.name(other));
    }
}
