package dev.heddle.harness.toy;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Drop;
import dev.heddle.harness.inject.fault.Duplicate;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.LossLimit;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.harness.world.Stability;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A world of passive nodes n1, n2, … that logs everything they receive. */
public final class Bench {
    public final World world;
    public final ToyThreads threads;
    public final List<String> log = new ArrayList<>();
    /** Called when a node is stopped. */
    public Consumer<Node> onStart = node -> {};
    public Consumer<Node> onStop = node -> {};
    /** Supplies the view of a node's state. */
    public Function<Node, NodeView> view = node -> null;
    public Stability stability = Stability.UNKNOWN;

    public Bench(int nodes, NetworkKind network, Timing timing) {
        this(nodes, network, timing, List.of());
    }

    public Bench(int nodes, NetworkKind network, Timing timing, List<LossLimit> limits) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            names.add("n" + i);
        }
        world = new World(
                new WorldOptions(names, network, timing, Duration.ofMillis(500), ServerFaults.DEFAULT, limits));
        threads = new ToyThreads(world);
        world.connect(new Idle());
        world.operator().becomeReady();
    }

    /** Returns a bench with all nodes booted. */
    public static Bench up(int nodes, NetworkKind network) {
        Bench bench = new Bench(nodes, network, Timing.ASYNCHRONOUS);
        bench.boot();
        return bench;
    }

    public void boot() {
        world.nodes().forEach(node -> world.apply(new Boot(node.name())));
        log.clear();
    }

    /** Resets the world and boots all nodes during the startup, so that they do not count towards the first round. */
    public void bootBeforeFirstRound() {
        world.reset(world.seed());
        boot();
        world.operator().becomeReady();
    }

    public Node node(String name) {
        return world.node(name);
    }

    /** Returns the named endpoint: a node, a child such as {@code n1/log}, or a client. */
    public Endpoint at(String name) {
        int slash = name.indexOf('/');
        Node node = world.node(slash < 0 ? name : name.substring(0, slash));
        return node == null ? world.client(name) : world.port().endpoint(node, name);
    }

    public ToyMessage send(String from, String to, String text) {
        ToyMessage letter = new ToyMessage(at(from), at(to), text, l -> log.add(l.toString()));
        world.port().send(letter);
        return letter;
    }

    /** Sends a message with the given handler. */
    public ToyMessage send(String from, String to, String text, Runnable handler) {
        ToyMessage letter = new ToyMessage(at(from), at(to), text, l -> {
            world.port().enters();
            handler.run();
        });
        world.port().send(letter);
        return letter;
    }

    /** Executes a schedule line. Returns false if the event is not possible. */
    public boolean follow(String line) {
        Action action = Match.EXACT.find(Faults.VOCABULARY.parse(line), world);
        if (action != null) {
            world.apply(action);
        }
        return action != null;
    }

    /** Returns the schedule line of the last event. */
    public String last() {
        List<Event> events = world.history().events();
        return events.get(events.size() - 1).line();
    }

    public ToyMessage sendLossless(String from, String to, String text) {
        ToyMessage letter = ToyMessage.lossless(at(from), at(to), text, l -> log.add(l.toString()));
        world.port().send(letter);
        return letter;
    }

    public ToyTimer arm(String owner, String name, long dueNanos) {
        ToyTimer alarm = new ToyTimer(at(owner), dueNanos, name, () -> log.add(owner + " " + name));
        world.port().arm(alarm);
        return alarm;
    }

    public ToyTask submit(String owner, String name) {
        ToyTask job = new ToyTask(at(owner), name, () -> log.add(owner + " " + name));
        world.port().submit(job);
        return job;
    }

    /** Runs an execution with these steps, in which code can wait. */
    public void run(Runnable... steps) {
        Iterator<Runnable> next = List.of(steps).iterator();
        world.run(() -> {
            world.endStep();
            boolean more = next.hasNext();
            if (more) {
                next.next().run();
            }
            return more;
        });
    }

    /** Lets everything happen that is due in simulated time, and returns the lines of the steps. */
    public List<String> runToEnd() {
        List<String> lines = new ArrayList<>();
        while (world.time().next() != null) {
            world.apply(world.time().next());
            lines.add(world.history().current().toEvent().line());
        }
        return lines;
    }

    public void apply(Action action) {
        world.apply(action);
    }

    public void drop(Message message) {
        world.apply(Match.EXACT.find(new Drop(message.envelope()), world));
    }

    public void duplicate(Message message) {
        world.apply(Match.EXACT.find(new Duplicate(message.envelope()), world));
    }

    public void crash(String node) {
        world.apply(new Crash(node));
    }

    public void recover(String node) {
        world.apply(new Recover(node));
    }

    public void cut(String from, String to) {
        world.apply(new PartitionFault.Cut(from, to));
    }

    public void heal(String from, String to) {
        world.apply(new PartitionFault.Heal(from, to));
    }

    /** Returns the deliverable messages as lines, ordered by channel. */
    public List<String> deliverable() {
        List<String> lines = new ArrayList<>();
        for (int c = 0; c < world.network().activeCount(); c++) {
            Channel channel = world.network().active(c);
            for (int i = 0; i < channel.choices(); i++) {
                lines.add(channel.get(i).toString());
            }
        }
        return lines;
    }

    /** Delivers the first deliverable message until none is left. */
    public void deliverAll() {
        while (world.network().activeCount() > 0) {
            world.apply(world.network().active(0).get(0));
        }
    }

    private final class Idle implements TargetSystem {
        @Override
        public Stability stability() {
            return stability;
        }

        @Override
        public void start(Node node) {
            log.add("start " + node + " " + node.incarnation());
            onStart.accept(node);
        }

        @Override
        public void abandon(Node node) {
            threads.abandon(node);
        }

        @Override
        public void stop(Node node) {
            log.add("stop " + node);
            onStop.accept(node);
        }

        @Override
        public Message command(Endpoint client, Node node, String text, int operation) {
            return new ToyMessage(client, node.endpoint(), text, l -> log.add(l.toString()));
        }

        @Override
        public NodeView view(Node node) {
            return view.apply(node);
        }

        @Override
        public void reset() {
            log.add("reset");
        }

        @Override
        public void close() {
            log.add("close");
        }
    }
}
