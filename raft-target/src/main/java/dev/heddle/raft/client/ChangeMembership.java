package dev.heddle.raft.client;

import java.util.List;

/** An administrator's request to change the members of the cluster to these servers (§6). */
public record ChangeMembership(List<String> servers) {

    public ChangeMembership {
        servers = List.copyOf(servers);
    }

    @Override
    public String toString() {
        return "change-membership " + String.join(" ", servers);
    }
}
