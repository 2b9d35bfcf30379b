package dev.heddle.api;

import dev.heddle.harness.world.error.HookError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A workload for a replicated system, with its checks. Heddle generates the {@linkplain Operation
 * operations}, and you say how to perform one: {@linkplain #serve inside a node}, {@linkplain #throughClients through
 * the system's own client}, or {@linkplain #asMessages as a message to an actor}.
 *
 * <pre>{@code
 * var list = ClientWorkload.list();
 * return Scenario.processes(3, i -> {
 *     Server server = Server.start("n" + i);
 *     list.serve(op -> op.type().equals("append") ? server.append(op.value()) : server.read());
 * }).workload(list).tolerates(CRASH, PARTITION, PAUSE);
 * }</pre>
 *
 * <p>Beside its own check, each workload has the property {@code serves-again}: after all faults have ended, writes and
 * reads succeed again. See docs/reference/workloads.md.
 */
public final class ClientWorkload {
    private static final int MAX_KEYS = 100;

    final Settings settings;

    /** The kinds of data. */
    @Experimental
    public sealed interface Data {}

    /** The ready-made kinds without parameters. */
    @Experimental
    public enum Model implements Data {
        LIST,
        SEQUENTIAL_LIST,
        READ_YOUR_WRITES_LIST,
        REGISTER,
        SET,
        AT_LEAST_ONCE_QUEUE,
        EXACTLY_ONCE_QUEUE,
        LOCK,
        LEASED_LOCK,
        UNIQUE_IDS,
        COUNTER,
        LOG
    }

    /** A semaphore. */
    @Experimental
    public record Permits(int count) implements Data {}

    /** A definition, and the id of the property that reports its anomalies. */
    @Experimental
    public record Defined(String property, WorkloadDefinition definition) implements Data {}

    /** The conversion of operations to messages, and of replies to results. */
    @Experimental
    public record Messages(String path, BiFunction<Operation, Client, Object> message,
            Function<Object, Result> result) {}

    /** An operator's action, and the one that reverses it. */
    @Experimental
    public record Action(String name, Optional<String> undo) {
        /** Returns true if this action, or the one that reverses it, has the given name. */
        public boolean isCalled(String word) {
            return name.equals(word) || undo.equals(Optional.of(word));
        }
    }

    /** The machines that run the system's own client. */
    @Experimental
    public record Clients(int machines, Callable<Operation.Performer> connect) {}

    /** The settings of a workload, and the performers of one execution. It is public only for Heddle itself. */
    @Experimental
    public static final class Settings implements Service.Embedded<Map<String, Operation.Performer>> {
        public final Data data;
        public final List<Action> actions = new ArrayList<>();
        public int keys = 1;
        public Duration within = Duration.ofMinutes(1);
        public boolean everyNodeServes;
        public @Nullable Messages messages;
        public @Nullable Clients clients;
        private final Map<String, Operation.Performer> performers = new HashMap<>();
        private @Nullable ServiceContext context;

        private Settings(Data data) {
            this.data = data;
        }

        @Override
        public void start(ServiceContext started) {
            context = started;
            performers.clear();
        }

        /** Returns the performers by the names of their nodes. */
        @Override
        public Map<String, Operation.Performer> state() {
            return performers;
        }

        @Override
        public String toString() {
            return "workload";
        }
    }

    private ClientWorkload(Data data) {
        settings = new Settings(data);
    }

    /**
     * Returns a workload of your own.
     *
     * @param property the id under which its anomalies are reported
     * @throws IllegalArgumentException if the id is not a word in lower case, or is {@code serves-again}
     */
    public static ClientWorkload of(String property, WorkloadDefinition definition) {
        if (!property.matches("[a-z][a-z0-9-]*") || property.equals("serves-again")) {
            throw new IllegalArgumentException("invalid id '" + property + "' for a workload's property; use a new"
                    + " word in lower case, such as no-lost-update");
        }
        return new ClientWorkload(new Defined(property, Objects.requireNonNull(definition, "definition")));
    }

    /**
     * Returns an append-only list, which is checked for {@code linearizability}. An {@code append} adds its value at
     * the end, and a {@code read} returns the whole list.
     */
    public static ClientWorkload list() {
        return new ClientWorkload(Model.LIST);
    }

    /**
     * Like {@link #list}, but a read may be stale. It is checked for {@code sequential-consistency}: all operations
     * take effect in one order, which agrees with that of each {@linkplain Result#inSession session}. In the end, all
     * nodes must read all acknowledged values.
     */
    public static ClientWorkload sequentialList() {
        return new ClientWorkload(Model.SEQUENTIAL_LIST);
    }

    /**
     * Like {@link #sequentialList}, but the order is free. It is checked for {@code read-your-writes}: a read has the
     * values that its session has appended before.
     */
    public static ClientWorkload readYourWritesList() {
        return new ClientWorkload(Model.READ_YOUR_WRITES_LIST);
    }

    /**
     * Returns a register that initially holds 0, and is checked for {@code linearizability}. Its operations are
     * {@code read}, {@code write} and {@code compare-and-set}.
     */
    public static ClientWorkload register() {
        return new ClientWorkload(Model.REGISTER);
    }

    /**
     * Returns a set with the operations {@code add} and {@code read}, whose reads may be stale. It is checked by
     * {@code set-converges}: no read invents a value, and in the end all nodes have the same values, among them all
     * acknowledged ones.
     */
    public static ClientWorkload set() {
        return new ClientWorkload(Model.SET);
    }

    /**
     * Returns a queue with the operations {@code enqueue} and {@code dequeue}, which may deliver in any order. It is
     * checked by {@code queue-delivers}: no value is invented, and in the end each acknowledged one is dequeued.
     */
    public static ClientWorkload atLeastOnceQueue() {
        return new ClientWorkload(Model.AT_LEAST_ONCE_QUEUE);
    }

    /** Like {@link #atLeastOnceQueue}, but no value may be dequeued twice. */
    public static ClientWorkload exactlyOnceQueue() {
        return new ClientWorkload(Model.EXACTLY_ONCE_QUEUE);
    }

    /**
     * Returns a lock with the operations {@code acquire} and {@code release}, which run on the same thread. It is
     * checked for {@code mutual-exclusion}. If an acquire returns a fencing token, the tokens must also grow. For a
     * lock that can expire, see {@link #leasedLock}.
     */
    public static ClientWorkload lock() {
        return new ClientWorkload(Model.LOCK);
    }

    /**
     * Like {@link #lock}, with several holders at once. Its permits need not have owners.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public static ClientWorkload semaphore(int permits) {
        if (permits < 1) {
            throw new IllegalArgumentException("a semaphore needs at least one permit, was " + permits);
        }
        return new ClientWorkload(new Permits(permits));
    }

    /**
     * Like {@link #lock}, but a holder may lose it without knowing. It is checked only for {@code fencing}: each
     * acquire returns a higher token than all that had returned before it began.
     */
    public static ClientWorkload leasedLock() {
        return new ClientWorkload(Model.LEASED_LOCK);
    }

    /** Returns a generator with the operation {@code next-id}, which is checked for {@code unique-ids}. */
    public static ClientWorkload uniqueIds() {
        return new ClientWorkload(Model.UNIQUE_IDS);
    }

    /**
     * Returns a counter that initially holds 0, and is checked for {@code linearizability}. Its operations are
     * {@code increment}, which adds 1, and {@code read}.
     */
    public static ClientWorkload counter() {
        return new ClientWorkload(Model.COUNTER);
    }

    /**
     * Returns a log, on which each node is a consumer. An {@code append} returns its offset, and a {@code poll} returns
     * the {@linkplain Result#records records} from the offset that it expects. It is checked by {@code log-offsets}:
     * each value has one offset, no poll skips a record, and in the end each acknowledged one is polled.
     */
    public static ClientWorkload log() {
        return new ClientWorkload(Model.LOG);
    }

    /**
     * Lets the calling node perform operations until it crashes. Call it from each node's start-up code; until then,
     * the node's operations fail. It returns at once, and does not keep the process alive. No partition keeps a client
     * from reaching a node in this way.
     */
    public void serve(Operation.Performer performer) {
        ServiceContext context = settings.context;
        if (context == null) {
            throw HookError.wrong("the workload", "is not part of the scenario; add it with workload(…), and call"
                    + " serve from the start-up code of a node");
        }
        String node = context.callingNode();
        settings.performers.put(node, Objects.requireNonNull(performer, "performer"));
        context.onCrash(() -> settings.performers.remove(node));
    }

    /**
     * Performs the operations on separate machines, {@code client1} and so on, which reach the nodes over the network.
     *
     * @param connect creates a machine's client before its first operation. If it throws, the next one tries again.
     *     Several threads may call the client at once.
     * @throws IllegalArgumentException if the number is not positive
     */
    public ClientWorkload throughClients(int machines, Callable<Operation.Performer> connect) {
        if (machines < 1) {
            throw new IllegalArgumentException("throughClients needs at least one machine, was " + machines);
        }
        settings.clients = new Clients(machines, Objects.requireNonNull(connect, "connect"));
        return this;
    }

    /**
     * Sends the operations to the actor of any node, as {@link Scenario#clientsAsk} does.
     *
     * @param message creates the message, given the address for its reply
     * @param result interprets the first reply. It does not get error replies, whose outcome is unknown.
     */
    public ClientWorkload asMessages(BiFunction<Operation, Client, Object> message, Function<Object, Result> result) {
        return asMessages("", message, result);
    }

    /** Like {@link #asMessages(BiFunction, Function)}, for the actor at a path, such as {@code /user/lists}. */
    public ClientWorkload asMessages(
            String path, BiFunction<Operation, Client, Object> message, Function<Object, Result> result) {
        settings.messages = new Messages(path.replaceFirst("^/", ""), Objects.requireNonNull(message, "message"),
                Objects.requireNonNull(result, "result"));
        return this;
    }

    /**
     * Spreads the operations over several independent lists, locks or other objects, such as sharded entities.
     *
     * @throws IllegalArgumentException unless the number is between 1 and 100
     */
    public ClientWorkload keys(int count) {
        if (count < 1 || count > MAX_KEYS) {
            throw new IllegalArgumentException("keys must be between 1 and " + MAX_KEYS + ", was " + count);
        }
        settings.keys = count;
        return this;
    }

    /**
     * Sets the simulated time that the system may take after the last fault; one minute by default.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    public ClientWorkload recoversWithin(Duration time) {
        settings.within = ScenarioSpec.deadline("recoversWithin", time);
        return this;
    }

    /** Makes {@code serves-again} ask every node. By default one is enough, as followers may refuse. */
    public ClientWorkload everyNodeServes() {
        settings.everyNodeServes = true;
        return this;
    }

    /**
     * Adds actions of an operator, such as {@code transfer} or {@code snapshot}, which are mixed with the faults. Each
     * is performed like an operation of that type, mostly on the leader, and names a random member.
     *
     * @throws IllegalArgumentException if a name is not a new word in lower case
     */
    public ClientWorkload operator(String... actions) {
        for (String action : actions) {
            settings.actions.add(new Action(newName(action), Optional.empty()));
        }
        return this;
    }

    /**
     * Adds an action that weakens the system, and the one that reverses it: {@code operatorUndoes("remove-member",
     * "add-member")}. The second is repeated for the same member until it has succeeded, before the first comes again.
     *
     * @throws IllegalArgumentException if a name is not a new word in lower case
     */
    public ClientWorkload operatorUndoes(String action, String undo) {
        settings.actions.add(new Action(newName(action), Optional.of(newName(undo))));
        return this;
    }

    private String newName(String name) {
        boolean isTaken = settings.actions.stream().anyMatch(action -> action.isCalled(name));
        if (isTaken || !name.matches("[a-z][a-z-]*")) {
            throw new IllegalArgumentException("invalid name '" + name + "' for an operator's action; use a word in"
                    + " lower case that no operation has, such as add-member");
        }
        return name;
    }
}
