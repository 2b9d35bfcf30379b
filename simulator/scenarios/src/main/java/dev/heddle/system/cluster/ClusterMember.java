package dev.heddle.system.cluster;

/** A cluster member, with a status from the cluster library, such as {@code Up}. */
public record ClusterMember(String node, String status, boolean reachable) {
    ClusterMember withOtherReachability() {
        return new ClusterMember(node, status, !reachable);
    }

    /** Extracts the node name from the output of {@link #toString}. */
    static String nodeIn(String value) {
        return value.substring(0, value.indexOf(' '));
    }

    /** Returns the value shown in a node's fields, such as {@code n2 Up unreachable}. */
    @Override
    public String toString() {
        return node + " " + status + (reachable ? "" : " unreachable");
    }
}
