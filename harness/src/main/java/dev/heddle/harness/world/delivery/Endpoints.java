package dev.heddle.harness.world.delivery;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The endpoints of one execution, by name. */
public final class Endpoints {
    private final Map<String, Endpoint> byName = new HashMap<>();

    public void clear() {
        byName.clear();
    }

    /** Returns the endpoint with the given name. Creates it on the node if it does not exist. */
    public Endpoint getOrAdd(String name, @Nullable Node node) {
        Endpoint known = byName.get(name);
        return known != null ? known : add(name, node);
    }

    Endpoint add(String name, @Nullable Node node) {
        Endpoint endpoint = new Endpoint(name, node, byName.size());
        byName.put(name, endpoint);
        return endpoint;
    }

    /** Returns the node with the given name, or null. */
    public @Nullable Node node(String name) {
        Endpoint endpoint = byName.get(name);
        return endpoint == null || endpoint.node() == null || endpoint.node().endpoint() != endpoint
                ? null
                : endpoint.node();
    }

    /** Returns the channel between two endpoints, or null if none has been used yet. */
    public @Nullable Channel channel(String from, String to) {
        Endpoint source = byName.get(from);
        Endpoint target = byName.get(to);
        return source == null || target == null ? null : source.channelTo(target);
    }
}
