package dev.heddle.raft;

import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTiming;
import java.util.List;
import java.util.Set;

/**
 * The immutable settings of one server's algorithm.
 *
 * @param self the name of this server
 * @param servers the names of all servers that may become members, in the same order on every server
 * @param members the names of the servers that are members when the cluster starts for the first time
 * @param features the features beyond Figure 2
 * @param timing the timeouts and intervals
 * @param rules the algorithm's decision rules
 */
public record RaftSetup(String self, List<String> servers, List<String> members, RaftFeatures features,
        RaftTiming timing, Rules rules) {

    private static final int MAX_SERVERS = Long.SIZE;

    public RaftSetup {
        servers = List.copyOf(servers);
        members = List.copyOf(members);
        if (servers.size() > MAX_SERVERS) {
            throw new IllegalArgumentException(
                    "a cluster can have at most " + MAX_SERVERS + " servers, but got " + servers.size());
        }
        if (Set.copyOf(servers).size() != servers.size()) {
            throw new IllegalArgumentException("duplicate server name in " + servers);
        }
        if (!servers.contains(self)) {
            throw new IllegalArgumentException(self + " is not one of the servers " + servers);
        }
        if (members.isEmpty() || !servers.containsAll(members)) {
            throw new IllegalArgumentException(
                    "the members must be a non-empty subset of the servers " + servers + ", but got " + members);
        }
    }

    /** Returns a setup for the algorithm of Figure 2 with all servers as members and the standard timing. */
    static RaftSetup figure2(String self, List<String> servers, Rules rules) {
        return new RaftSetup(self, servers, servers, RaftFeatures.figure2(), RaftTiming.standard(), rules);
    }
}
