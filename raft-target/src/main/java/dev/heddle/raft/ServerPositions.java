package dev.heddle.raft;

import dev.heddle.raft.log.Membership;
import java.util.Arrays;

/** The servers of a cluster, numbered by their position in the order that all servers share. */
final class ServerPositions {

    private final String[] servers;
    private final String self;
    private final int selfPosition;
    private final Membership initial;
    private final Voters initialVoters;
    private Known known;

    private record Known(Membership membership, Voters voters) {}

    ServerPositions(RaftSetup setup) {
        this.servers = setup.servers().toArray(new String[0]);
        this.self = setup.self();
        this.selfPosition = position(self);
        this.initial = Membership.of(setup.members());
        this.initialVoters = votersOf(initial);
        this.known = new Known(initial, initialVoters);
    }

    int size() {
        return servers.length;
    }

    String self() {
        return self;
    }

    int selfPosition() {
        return selfPosition;
    }

    String name(int server) {
        return servers[server];
    }

    int position(String server) {
        for (int i = 0; i < servers.length; i++) {
            if (servers[i].equals(server)) {
                return i;
            }
        }
        throw new IllegalStateException(server + " is not in the same cluster as " + self);
    }

    boolean knows(String server) {
        return Arrays.asList(servers).contains(server);
    }

    static long bit(int server) {
        return 1L << server;
    }

    /** Returns the given membership, or the initial one if it is null. */
    Membership membership(Membership inLog) {
        return inLog == null ? initial : inLog;
    }

    /** Returns the voters of a membership; null stands for the initial one. */
    Voters voters(Membership membership) {
        if (membership == null) {
            return initialVoters;
        }
        Known last = known;
        if (last.membership != membership) {
            last = new Known(membership, votersOf(membership));
            known = last;
        }
        return last.voters;
    }

    /** Returns all members except this server, as a bit mask. */
    long peers(Membership membership) {
        return voters(membership).all() & ~bit(selfPosition);
    }

    private Voters votersOf(Membership membership) {
        return new Voters(bits(membership.servers()), bits(membership.next()));
    }

    /** Returns the positions of these servers, as a bit mask. */
    long bits(Iterable<String> names) {
        long bits = 0;
        for (String name : names) {
            bits |= bit(position(name));
        }
        return bits;
    }
}
