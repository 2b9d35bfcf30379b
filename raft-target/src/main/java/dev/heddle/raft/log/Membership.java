package dev.heddle.raft.log;

import java.util.List;

/**
 * The members of the cluster (§6). During a change, the membership is joint: decisions need a majority of the old
 * {@code servers} and a majority of the {@code next} ones. A server uses a membership as soon as it is appended to
 * its log.
 *
 * @param servers the names of the servers; during a change, the old ones
 * @param next the names of the servers after the change, empty unless the membership is joint
 */
public record Membership(List<String> servers, List<String> next) implements LogCommand {

    public Membership {
        servers = List.copyOf(servers);
        next = List.copyOf(next);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("a cluster must have at least one server");
        }
    }

    /** Returns a membership consisting of these servers, with no change in progress. */
    public static Membership of(List<String> servers) {
        return new Membership(servers, List.of());
    }

    /** Returns true if this is the joint membership of a change in progress (C<sub>old,new</sub>). */
    public boolean joint() {
        return !next.isEmpty();
    }

    /** Returns the joint membership for a change to these servers. */
    public Membership changingTo(List<String> target) {
        return new Membership(servers, target);
    }

    /** Returns the membership that follows this joint one after it has been committed (C<sub>new</sub>). */
    public Membership settled() {
        return of(next);
    }

    /** Returns true if a server is a member before or after the change. */
    public boolean contains(String server) {
        return servers.contains(server) || next.contains(server);
    }

    /** Returns {@code members=[n1, n2]}, or {@code members=[n1, n2]->[n2, n3]} during a change. */
    @Override
    public String toString() {
        return "members=" + servers + (joint() ? "->" + next : "");
    }
}
