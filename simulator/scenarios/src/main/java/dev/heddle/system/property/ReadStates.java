package dev.heddle.system.property;

import dev.heddle.api.Fake;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.PropertySpec;
import dev.heddle.api.Service;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.system.codec.Translation;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.reflection.Scala;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The states of all nodes after a step, as a property reads them. */
public final class ReadStates implements States {
    private static final ReadValue CLIENTS = ReadValue.of(Clause.of("clients"), "");
    private static final Pattern LABEL_END = Pattern.compile("[ .]");
    /** The number of most recent replies that a violation shows. */
    private static final int MAX_SHOWN = 3;
    /** The placeholder start count for a service's view, since a service has no node. */
    private static final int SERVICE = 0;
    /** The states for the property that this thread is evaluating, or null. */
    private static final ThreadLocal<ReadStates> JUDGED = new ThreadLocal<>();

    private final Cluster cluster;
    private final List<String> nodes;
    private final Definition scenario;
    private final List<Reading> read = new ArrayList<>();
    /** The nodes and servers that the property has asked for by name. They are listed in its violation. */
    private final Set<String> named = new LinkedHashSet<>();
    /** The property's monitor state, or null if it has none. */
    private Object monitorState;
    private boolean betweenHandlers;
    private Subjects subjects;
    /** The property's custom violation message, or null. */
    private Clause detail;
    private Supplier<Optional<Clause>> description = Optional::empty;
    /** True if evaluation stopped at an actor that is blocked in a handler. */
    boolean metHandler;

    /** False if the property reported that it had nothing to check. */
    boolean tested = true;

    ReadStates(Cluster cluster, Definition scenario) {
        this.cluster = cluster;
        this.scenario = scenario;
        nodes = scenario.nodes();
    }

    /**
     * Treats an actor that is blocked in the middle of a handler like a node that is down: reading it stops the
     * evaluation.
     */
    ReadStates onlyBetweenHandlers() {
        betweenHandlers = true;
        return this;
    }

    /** Records the actor and reply classes that the property looks for. */
    ReadStates noting(Subjects sought) {
        subjects = sought;
        return this;
    }

    private void requireBetweenHandlers(int node, Object state) {
        if (betweenHandlers && cluster.isInHandler(node, state)) {
            metHandler = true;
            throw new NodeDownException(nodes.get(node));
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public <S> S of(NodeSpec<S> node) {
        NodeView view = view(node);
        readNamed(stateOf(node), view);
        return (S) (view instanceof ActorView actor ? actor.state() : view);
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T field(NodeSpec.Actor<?> node, String name) {
        Object value = actorView(node).field(name);
        readNamed(fieldOf(node, name), value);
        return (T) value;
    }

    @Override
    public <S> S of(Service<S> service) {
        if (!(service instanceof Fake) && !scenario.spec.services.contains(service)) {
            throw HookError.wrong("a property", "reads the service " + service + ", which is not part of the"
                    + " scenario; pass it to uses(…), and keep it in a local variable, not in a static field");
        }
        // Do not record the queries that build the state, because the state itself is recorded.
        S state = recordingIn(null, service::state);
        // A server's node is named after the first label of its host name.
        String node = LABEL_END.split(service.toString(), 2)[0];
        readNamed(ReadValue.of(Clause.value(service), node), new ActorView(state, state, SERVICE));
        return state;
    }

    @Override
    public boolean isUp(NodeSpec<?> node) {
        boolean up = cluster.view(index(node)) != null;
        readNamed(stateOf(node), up ? "up" : "down");
        return up;
    }

    @Override
    public int crashes(NodeSpec.Actor<?> node) {
        int crashes = actorView(node).starts() - 1;
        if (crashes > 0) {
            readNamed(fieldOf(node, "crashes"), crashes);
        }
        return crashes;
    }

    @Override
    public <T> List<T> all(Class<T> type) {
        List<Supplier<Object>> found = new ArrayList<>();
        boolean needsCopies = false;
        for (int node = 0; node < nodes.size(); node++) {
            String name = nodes.get(node);
            for (Object actor : actorsOn(node)) {
                boolean isInstance = type.isInstance(actor);
                if (!isInstance && !isOtherVersionOf(type, actor)) {
                    continue;
                }
                requireBetweenHandlers(node, actor);
                found.add(() -> isInstance ? actor : copy(actor, name));
                needsCopies |= !isInstance;
                read(new ReadValue(Clause.of("%s on %s", type.getSimpleName(), name), Clause.NONE, name),
                        new ActorView(actor, actor, 1));
            }
        }
        List<T> lazy = lazily(type, found);
        List<T> actors = needsCopies ? lazy : new ArrayList<>(lazy);
        return noted(new Subjects.Subject("an actor", type), actors);
    }

    private List<Object> actorsOn(int node) {
        List<Object> actors = new ArrayList<>();
        NodeView view = cluster.view(node);
        if (view instanceof ProcessView process) {
            actors.addAll(process.objects());
        } else if (view instanceof ActorView actor) {
            actors.add(actor.state());
        }
        actors.addAll(cluster.otherActors(node));
        return actors;
    }

    private boolean isOtherVersionOf(Class<?> type, Object actor) {
        return translation(actor) != null && Scala.isA(actor.getClass(), type.getName());
    }

    private void readNamed(ReadValue identity, Object value) {
        named.add(identity.node());
        read(identity, value);
    }

    private static ReadValue stateOf(NodeSpec<?> node) {
        return ReadValue.of(Clause.value(node.name()), node.name());
    }

    private static ReadValue fieldOf(NodeSpec<?> node, String field) {
        return ReadValue.of(Clause.of("%s.%s", node.name(), field), node.name());
    }

    /** See {@link Subjects#found}. */
    private <T> List<T> noted(Subjects.Subject subject, List<T> found) {
        return subjects == null ? found : subjects.found(subject, found, cluster);
    }

    /** Returns a list whose size is available even if its elements cannot be read. */
    private static <T> List<T> lazily(Class<T> type, List<Supplier<Object>> found) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return type.cast(found.get(index).get());
            }

            @Override
            public int size() {
                return found.size();
            }
        };
    }

    /** Returns the converter for an object from a program with its own classpath, or null for other objects. */
    private Translation translation(Object object) {
        return object == null ? null : scenario.translation(object.getClass().getClassLoader());
    }

    private Object copy(Object state, String node) {
        try {
            return translation(state).toScenario(state, reference -> {
                throw new IllegalArgumentException("it refers to an actor");
            });
        } catch (IllegalArgumentException e) {
            throw HookError.wrong("a property", "reads the " + state.getClass().getSimpleName() + " on " + node
                    + ", which has a different classpath and cannot be copied (" + e.getMessage()
                    + "); count these actors without reading their state, or check the replies to clients");
        }
    }

    /** Records a limitation of the check, to be shown in the search result. */
    public void notCovered(String text) {
        cluster.remark(new Remark(Remark.Topic.SOUGHT, text));
    }

    /** Returns the views of the running processes that can be cluster members, by node name. */
    public <V extends ProcessView> Map<String, V> members(Class<V> type) {
        Map<String, V> views = new LinkedHashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (scenario.canBeMember(node) && type.isInstance(cluster.view(node))) {
                views.put(nodes.get(node), type.cast(cluster.view(node)));
            }
        }
        return views;
    }

    /** Records a value for the violation message, and returns it. */
    public <T> T read(Clause name, T value) {
        return read(ReadValue.of(name, ""), value);
    }

    public <T> T read(ReadValue identity, T value) {
        read.add(new Reading(identity, value));
        return value;
    }

    /**
     * Returns a value, and records it only if the property has read nothing yet. Earlier reads may imply the
     * value.
     */
    public <T> T readIfFirst(Clause name, T value) {
        return read.isEmpty() ? read(name, value) : value;
    }

    /** Records the result of a query that a property sent directly to a service, and returns it. */
    public static <T> T queried(Clause name, T result) {
        ReadStates states = JUDGED.get();
        return states == null ? result : states.read(name, result);
    }

    /** Evaluates a property, and records its {@linkplain #queried queries} for the violation message. */
    boolean satisfies(Predicate<States> property) {
        return recordingIn(this, () -> property.test(this));
    }

    private static <T> T recordingIn(ReadStates states, Supplier<T> code) {
        ReadStates outer = JUDGED.get();
        JUDGED.set(states);
        try {
            return code.get();
        } finally {
            JUDGED.set(outer);
        }
    }

    /**
     * Records the result of a built-in property, and returns true if that property holds.
     *
     * @param hasSubject false if there was nothing to check
     * @param violation the violation message, which replaces the values that were read
     */
    public boolean verdict(boolean hasSubject, Optional<Clause> violation) {
        tested = hasSubject;
        detail = violation.orElse(null);
        return violation.isEmpty();
    }

    private ActorView actorView(NodeSpec<?> node) {
        if (view(node) instanceof ActorView actor) {
            return actor;
        }
        throw new IllegalArgumentException(
                "the state of '" + node.name() + "' is not an actor; read it with of(…) or all(…)");
    }

    private NodeView view(NodeSpec<?> node) {
        NodeView view = cluster.view(index(node));
        if (view == null) {
            throw new NodeDownException(node.name());
        }
        requireBetweenHandlers(index(node), view);
        return view;
    }

    private int index(NodeSpec<?> node) {
        int index = nodes.indexOf(node.name());
        if (index < 0) {
            throw HookError.wrong("a property", "reads '" + node.name() + "', which is not a node in the scenario"
                    + " (nodes: " + String.join(", ", nodes) + "); add it to Scenario.of(…)");
        }
        return index;
    }

    @Override
    public <T> List<T> replies(Class<T> type) {
        List<T> replies = new ArrayList<>();
        boolean replied = false;
        for (ClientEvent event : cluster.clients()) {
            if (event instanceof ClientEvent.Replied response && response.reply().value() instanceof KeptReply kept) {
                replied = true;
                if (kept.isA(type)) {
                    replies.add(type == Object.class ? type.cast(KeptReply.in(response.reply())) : kept.as(type));
                }
            }
        }
        read(CLIENTS, replies);
        List<T> unmodifiable = Collections.unmodifiableList(replies);
        List<T> watched = noted(new Subjects.Subject("a reply", type), unmodifiable);
        // Until some reply has arrived, the absence of one type proves nothing.
        return replied ? watched : unmodifiable;
    }

    /** Sets a function whose result, if there is one, replaces the values that were read in a violation's message. */
    public void describeBy(Supplier<Optional<Clause>> function) {
        description = function;
    }

    /** Returns the violation of a property, with the values that were read. */
    Violation violation(String id) {
        List<String> names = named.stream().filter(nodes::contains).toList();
        Optional<Clause> custom = Optional.ofNullable(detail).or(description);
        if (custom.isPresent()) {
            return Violation.of(id, names, custom.get());
        }
        if (monitorState != null) {
            read(Clause.of("memory"), monitorState);
        }
        Clause values = Clause.join("; ", lastValues().entrySet().stream().map(this::describe).toList());
        return Violation.of(id, names, values.isEmpty() ? Clause.of("the property does not hold") : values);
    }

    /** Evaluates a property for its {@link #readings}. Returns true if it was evaluated and does not hold. */
    boolean violates(Predicate<States> property) {
        try {
            return !property.test(this);
        } catch (RuntimeException unread) {
            // A final-state property may throw on an earlier state. The values read up to that point are still valid.
            return false;
        }
    }

    /**
     * Returns {@link #allReadings}, but omits the actors after a step that ran none of the application's code.
     * Rendering an actor is slow, and most cluster steps are internal to Akka.
     */
    Map<ReadValue, String> readings() {
        Map<ReadValue, Object> values = lastValues();
        if (!cluster.ranApplication()) {
            values.values().removeIf(value -> value instanceof ActorView view && view.starts() != SERVICE);
        }
        return render(values);
    }

    /** Returns the values that have been read, with each actor field listed separately. */
    Map<ReadValue, String> allReadings() {
        return render(lastValues());
    }

    private Map<ReadValue, String> render(Map<ReadValue, Object> values) {
        Map<ReadValue, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            if (value instanceof ActorView view && view.state() instanceof Map<?, ?> parts) {
                parts.forEach((key, part) -> texts.put(name.part(key), cluster.text(part)));
            } else if (value instanceof NodeView view) {
                view.fields((field, part) -> texts.put(name.part(field), cluster.text(part)));
            } else if (!name.equals(CLIENTS)) {
                texts.put(name, cluster.text(value));
            }
        });
        texts.replaceAll((value, text) -> Secrets.mask(value.name().words(), text));
        return texts;
    }

    private record Reading(ReadValue identity, Object value) {}

    /** Returns the last reading of each value. Most checks pass, so hashing the names waits until here. */
    private Map<ReadValue, Object> lastValues() {
        Map<ReadValue, Object> values = new LinkedHashMap<>();
        read.forEach(reading -> values.put(reading.identity, reading.value));
        return values;
    }

    private Clause describe(Map.Entry<ReadValue, Object> read) {
        Clause name = read.getKey().name();
        if (read.getValue() instanceof NodeView view) {
            return Clause.of("%s %s", name, ActorView.describe(view, cluster::text));
        } else if (!read.getKey().equals(CLIENTS)) {
            return Clause.of("%s is %s", name, Secrets.mask(name.words(), cluster.text(read.getValue())));
        }
        List<?> replies = (List<?>) read.getValue();
        int unshown = Math.max(0, replies.size() - MAX_SHOWN);
        return Clause.of(unshown == 0 ? "clients received %s" : "clients received … %s",
                cluster.text(replies.subList(unshown, replies.size())));
    }

    /** Returns a condition with fresh monitor state, which is shown in its violation message. */
    static Predicate<States> monitoring(PropertySpec.Condition condition) {
        Object ofExecution = condition.monitor() == null ? null : condition.monitor().get();
        return states -> {
            ((ReadStates) states).monitorState = ofExecution;
            return condition.test().test(ofExecution, states);
        };
    }

    @Override
    public <T> T withFilesOf(String node, Callable<T> code) {
        try {
            return SimulatedJvm.withFilesOf(node, code);
        } catch (Exception e) {
            throw HookError.threw("withFilesOf(\"" + node + "\")", e);
        }
    }
}
