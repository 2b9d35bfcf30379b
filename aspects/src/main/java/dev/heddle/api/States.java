package dev.heddle.api;

import dev.heddle.akka.cluster.ClusterView;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.HookError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The states of all nodes after a step, as a property reads them. */
public final class States {
    private static final String CLIENTS = "clients";
    /** The number of most recent answers that a violation shows. */
    private static final int MAX_SHOWN = 3;
    /** The number of starts in the view of a service, which runs on no node. */
    private static final int SERVICE = 0;

    private final Cluster cluster;
    private final List<String> nodes;
    private final AnswerHistory history;
    private final Map<String, Object> read = new LinkedHashMap<>();
    /** The memory of a property that has one, or null. */
    private Object memory;
    private boolean betweenHandlers;

    /** @param nodes the names of the cluster's nodes, by index */
    States(Cluster cluster, List<String> nodes, AnswerHistory history) {
        this.history = history;
        this.cluster = cluster;
        this.nodes = nodes;
    }

    /**
     * Treats an actor that waits in the middle of a handler like a node that is down: reading it stops the evaluation.
     */
    States onlyBetweenHandlers() {
        betweenHandlers = true;
        return this;
    }

    private void requireBetweenHandlers(int node, Object state) {
        if (betweenHandlers && cluster.isInHandler(node, state)) {
            throw new NodeDownException(nodes.get(node));
        }
    }

    /** Stops the evaluation of a property that reads a node without a running actor. */
    static final class NodeDownException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String node;

        NodeDownException(String node) {
            super(node + " is down", null, false, false);
            this.node = node;
        }

        String node() {
            return node;
        }
    }

    /** Returns the state of a node: its actor, or the value of {@link NodeSpec#state}. */
    @SuppressWarnings("unchecked")
    public <S> S of(NodeSpec<?, S> node) {
        NodeView view = view(node);
        read.put(node.name, view);
        return (S) (view instanceof ActorView actor ? actor.state() : view);
    }

    /**
     * Returns the value of a field of a node's actor, which may be private.
     *
     * @throws HookError if the actor has no such field
     */
    @SuppressWarnings("unchecked")
    public <T> T field(NodeSpec<?, ?> node, String name) {
        Object value = actorView(node).field(name);
        read.put(node.name + "." + name, value);
        return (T) value;
    }

    /** Returns the stand-in for a service, with the state that it has now. */
    public <T> T of(StandIn<T> service) {
        return of((Service<T>) service);
    }

    /** Returns the state that a simulated service has now. */
    public <S> S of(Service<S> service) {
        if (!(service instanceof StandIn) && !history.scenario().services.contains(service)) {
            throw HookError.wrong("a property", "reads the service " + service + ", which is not a part of the"
                    + " scenario; pass it to uses(…), and keep it in a local variable, not in a static field");
        }
        S state = service.state();
        read.put(service.toString(), new ActorView(state, state, SERVICE));
        return state;
    }

    /** Returns true if the node is up and its actor has not stopped. */
    public boolean isUp(NodeSpec<?, ?> node) {
        boolean up = cluster.view(index(node)) != null;
        read.put(node.name, up ? "up" : "down");
        return up;
    }

    /** Returns the number of times that a node has crashed and recovered. */
    public int crashes(NodeSpec<?, ?> node) {
        int crashes = actorView(node).starts() - 1;
        if (crashes > 0) {
            read.put(node.name + ".crashes", crashes);
        }
        return crashes;
    }

    /** Returns the running actors, or states of persistent actors, of this type on all nodes. */
    public <T> List<T> all(Class<T> type) {
        List<T> found = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            NodeView view = cluster.view(node);
            List<Object> actors = view instanceof ClusterView own ? own.actors()
                    : view instanceof ActorView actor ? List.of(actor.state())
                    : List.of();
            for (Object actor : actors) {
                if (type.isInstance(actor)) {
                    requireBetweenHandlers(node, actor);
                    found.add(type.cast(actor));
                    read.put(type.getSimpleName() + " on " + nodes.get(node), new ActorView(actor, actor, 1));
                }
            }
        }
        return found;
    }

    /** Returns the entities of cluster sharding that run on any node, each as its type and id: {@code Cart/17}. */
    public List<String> entities() {
        List<String> found = IntStream.range(0, nodes.size()).mapToObj(cluster::view)
                .filter(ClusterView.class::isInstance).map(ClusterView.class::cast)
                .flatMap(node -> node.entities().stream()).sorted().toList();
        read.put("entities", found);
        return found;
    }

    /** Returns true if all running nodes of a cluster have the same distributed data. */
    public boolean dataConverges() {
        Set<Object> different = new HashSet<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (cluster.view(node) instanceof ClusterView own) {
                different.add(own.distributedData());
                read.put("data on " + nodes.get(node), own.distributedData());
            }
        }
        return different.size() <= 1;
    }

    private ActorView actorView(NodeSpec<?, ?> node) {
        if (view(node) instanceof ActorView actor) {
            return actor;
        }
        throw new IllegalArgumentException(
                "the state of '" + node.name + "' is a custom NodeView; read it with of(" + node.name + ")");
    }

    private NodeView view(NodeSpec<?, ?> node) {
        NodeView view = cluster.view(index(node));
        if (view == null) {
            throw new NodeDownException(node.name);
        }
        requireBetweenHandlers(index(node), view);
        return view;
    }

    private int index(NodeSpec<?, ?> node) {
        int index = nodes.indexOf(node.name);
        if (index < 0) {
            throw HookError.wrong("a property", "reads '" + node.name + "', which is not a node of the scenario"
                    + " (nodes: " + String.join(", ", nodes) + "); add it to Scenario.of(…)");
        }
        return index;
    }

    /** Records a property's memory for the violation's text, and returns the memory. */
    <M> M memory(M ofExecution) {
        memory = ofExecution;
        return ofExecution;
    }

    /** Returns the answers of a type that clients have received so far, the oldest first. */
    public <T> List<T> answers(Class<T> type) {
        List<T> answers = history.upTo(cluster).stream().filter(type::isInstance).map(type::cast).toList();
        read.put(CLIENTS, answers);
        return answers;
    }

    /** Returns the violation of a property, with the values that were read. */
    Violation violation(String id) {
        List<String> names = read.keySet().stream().map(name -> name.split("\\.")[0]).filter(nodes::contains).toList();
        if (memory != null) {
            read.put("memory", memory);
        }
        String values = read.entrySet().stream().map(this::describe).collect(Collectors.joining("; "));
        return Violation.of(id, names, values.isEmpty() ? "the property does not hold" : values);
    }

    /** Evaluates a property for its {@link #readings}. Returns true if it was evaluated and does not hold. */
    boolean violates(Predicate<States> property) {
        try {
            return !property.test(this);
        } catch (RuntimeException unread) {
            // A property for the end may fail on an earlier state. The values that were read up to then are valid.
            return false;
        }
    }

    /**
     * Returns the values that have been read, with each field of an actor on its own. Rendering an actor is slow, and
     * most steps of a cluster are Akka's own. So actors are left out after such a step, unless it is the last.
     */
    Map<String, String> readings(boolean lastStep) {
        if (!lastStep && !cluster.ranApplication()) {
            read.values().removeIf(value -> value instanceof ActorView view && view.starts() != SERVICE);
        }
        Map<String, String> texts = new LinkedHashMap<>();
        read.forEach((name, value) -> {
            if (value instanceof ActorView view && view.state() instanceof Map<?, ?> parts) {
                parts.forEach((key, part) -> texts.put(name + " " + key, cluster.text(part)));
            } else if (value instanceof NodeView view) {
                view.fields((field, part) -> texts.put(name + " " + field, cluster.text(part)));
            } else if (!name.equals(CLIENTS)) {
                texts.put(name, cluster.text(value));
            }
        });
        return texts;
    }

    private String describe(Map.Entry<String, Object> read) {
        if (read.getValue() instanceof NodeView view) {
            return read.getKey() + " " + ActorView.describe(view, cluster::text);
        } else if (!read.getKey().equals(CLIENTS)) {
            return read.getKey() + " is " + cluster.text(read.getValue());
        }
        List<?> answers = (List<?>) read.getValue();
        int unshown = Math.max(0, answers.size() - MAX_SHOWN);
        return "clients were told " + (unshown == 0 ? "" : "… ")
                + cluster.text(answers.subList(unshown, answers.size()));
    }
}
