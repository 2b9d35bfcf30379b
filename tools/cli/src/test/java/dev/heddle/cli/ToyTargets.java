package dev.heddle.cli;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Drop;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.invariants.GeneralInvariants;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A target without Akka that can misbehave in every way that the command line must handle. */
final class ToyTargets implements TargetFactory {
    static final String GREEDY = "greedy-45";
    static final String FULL = "full-46";
    static final String FLAKY = "flaky";
    static final String BLOCKING = "blocking";
    static final String HANGING = "hanging";
    static final String BROKEN = "broken";
    static final String EXHAUSTING = "exhausting";
    static final String SLOW = "slow";
    static final String ENUM_SET = "enum-set";
    static final String SENSELESS = "senseless";
    static final String TIRED = "tired-47";
    static final String STUBBORN = "stubborn";
    static final String ODD_ONE_OUT = "odd-one-out";
    static final String NAMELESS = "nameless";
    static final String SLUGGISH = "sluggish";
    static final String EXPENSIVE = "expensive";
    /** The system property that makes the minimizer say "slowly", and wait until the process is interrupted. */
    static final String STALLS_MINIMIZER = "toy.stallsMinimizer";

    /** The number of executions that have started with the bug {@link #EXPENSIVE}. */
    static final AtomicLong EXPENSIVE_RUNS = new AtomicLong();

    private static final AtomicLong SYSTEMS = new AtomicLong();
    private static final AtomicLong SLOWED = new AtomicLong();

    private enum Colour {
        RED, GREEN, BLUE
    }

    @Override
    public List<Bug> bugs() {
        return List.of(
                new Bug(GREEDY, "a node takes a second greeting before any other node has one",
                        new TreeMap<>(Map.of("polite", "very")), List.of()),
                new Bug(FULL, "a node takes no third greeting",
                        new TreeMap<>(Map.of("fixed", "", "polite", "barely")), List.of("--network udp")),
                new Bug(FLAKY, "greetings name the system that sends them"),
                new Bug(BLOCKING, "a handler blocks"),
                new Bug(HANGING, "a handler never returns"),
                new Bug(BROKEN, "the system cannot be opened"),
                new Bug(EXHAUSTING, "memory runs out after a hundred executions"),
                new Bug(SLOW, "a handler takes its time, and says so once"),
                new Bug(ENUM_SET, "the order of a hash set of enums gets into a message"),
                new Bug(SENSELESS, "an invariant throws"),
                new Bug(TIRED, "four greetings are too many for a node"),
                new Bug(NAMELESS, "as tired-47, and the invariant's text contains an identity hash"),
                new Bug(SLUGGISH, "a handler takes too long in replays, as on a loaded machine"),
                new Bug(EXPENSIVE, "the last node is a server, and takes thousands of steps to start"),
                new Bug(STUBBORN, "greedy, and cannot be opened where schedules are made small"),
                new Bug(ODD_ONE_OUT, "greedy, and without it the system cannot be opened",
                        new TreeMap<>(Map.of("only", "")), List.of()));
    }

    @Override
    public List<Option> options() {
        return List.of(
                new Option("polite", "very|barely", "how nodes greet (default: barely)"),
                new Option("only", "", "cannot be opened without its bug"),
                new Option("fixed", "", "two nodes, whatever is asked for"));
    }

    @Override
    public Target create(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options) {
        if (bugs.contains(GREEDY) && bugs.contains(FULL)) {
            throw new IllegalArgumentException("greedy-45 and full-46 replace the same rule");
        }
        if (options.containsKey("only") && bugs.isEmpty()) {
            return new Toy(nodes, network, List.of(BROKEN));
        }
        return new Toy(options.containsKey("fixed") ? 2 : nodes, network, bugs);
    }

    private record Toy(int size, NetworkKind network, List<String> bugs) implements Target {
        @Override
        public List<String> nodes() {
            return IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        }

        @Override
        public List<Invariant> invariants() {
            return GeneralInvariants.addedTo(List.of(
                    new Fair(), new Sane(bugs.contains(SENSELESS), bugs.contains(TIRED), bugs.contains(NAMELESS))));
        }

        @Override
        public Workload workload() {
            return (count, rng) -> new Workload.Draw("greet");
        }

        @Override
        public int clients() {
            return 1;
        }

        @Override
        public Preferences preferences() {
            return Preferences.DEFAULT;
        }

        @Override
        public Set<FaultKind> faults() {
            return network == NetworkKind.UDP ? Set.of(Drop.KIND) : Set.of();
        }

        @Override
        public TargetSystem open(World world) {
            if (bugs.contains(BROKEN) || bugs.contains(STUBBORN) && inMinimizer()) {
                throw new UnsupportedOperationException("no system today");
            }
            return new ToySystem(world, bugs, size);
        }
    }

    private static boolean inMinimizer() {
        return Thread.currentThread().getName().startsWith("heddle-minimizer");
    }

    private record View(int greeted, boolean greedy) implements NodeView {
        @Override
        public void fields(java.util.function.BiConsumer<String, Object> field) {
            field.accept("greeted", greeted);
        }
    }

    /** Fails if the bug is on and one node has two greetings while another has none. */
    private record Fair() implements Invariant {
        @Override
        public String id() {
            return "fair-share";
        }

        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> {
                if (acted < 0 || !(cluster.view(acted) instanceof View mine) || !mine.greedy() || mine.greeted() < 2) {
                    return null;
                }
                for (int other = 0; other < cluster.size(); other++) {
                    if (cluster.view(other) instanceof View view && view.greeted() == 0) {
                        return Violation.of(id(), List.of(cluster.name(acted), cluster.name(other)),
                                cluster.name(acted) + " has " + mine.greeted() + " greetings and "
                                        + cluster.name(other) + " none \u2026");
                    }
                }
                return null;
            };
        }
    }

    private record Sane(boolean broken, boolean tired, boolean nameless) implements Invariant {
        @Override
        public String id() {
            return "sane";
        }

        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> {
                if (broken && acted == 1) {
                    throw new IllegalStateException("no sense in n2");
                }
                boolean checked = (tired || nameless) && acted >= 0;
                if (checked && cluster.view(acted) instanceof View mine && mine.greeted() == 4) {
                    Object who = nameless ? new Object() : cluster.name(acted);
                    return Violation.of(id(), List.of(cluster.name(acted)), who + " is tired");
                }
                Failure failure = cluster.failure();
                return failure == null ? null : Violation.of(id(), List.of(), String.valueOf(failure.cause()));
            };
        }
    }

    private static final class ToySystem implements TargetSystem {
        private final World world;
        private final List<String> bugs;
        private final int[] greeted;
        private int resets;
        private final long number = SYSTEMS.incrementAndGet();

        ToySystem(World world, List<String> bugs, int size) {
            this.world = world;
            this.bugs = bugs;
            greeted = new int[size];
            if (bugs.contains(EXPENSIVE)) {
                world.nodes().get(size - 1).markAsServer();
            }
        }

        @Override
        public void start(Node node) {
            greeted[node.index()] = 0;
            if (bugs.contains(EXPENSIVE) && node.isServer()) {
                EXPENSIVE_RUNS.incrementAndGet();
                warmUp(node, 4_100);
            } else if (!bugs.contains(EXPENSIVE)) {
                greetOthers(node);
            }
        }

        private void warmUp(Node node, int steps) {
            world.port().send(new Words(node.endpoint(), node.endpoint(), "warm up",
                    steps == 0 ? () -> greetOthers(node) : () -> warmUp(node, steps - 1)));
        }

        private void greetOthers(Node node) {
            for (Node other : world.nodes()) {
                if (other != node && other.up()) {
                    greet(node.endpoint(), other.endpoint());
                    greet(other.endpoint(), node.endpoint());
                }
            }
        }

        private void greet(Endpoint from, Endpoint to) {
            if (bugs.contains(ENUM_SET)) {
                say(from, to, "hello " + new java.util.HashSet<>(List.of(Colour.values())));
            } else {
                say(from, to, bugs.contains(FLAKY) ? "hello " + ProcessHandle.current().pid() + " " + number : "hello");
            }
        }

        private void say(Endpoint from, Endpoint to, String text) {
            world.port().send(new Words(from, to, text, () -> received(to.node())));
        }

        private void received(Node node) {
            greeted[node.index()]++;
            if (bugs.contains(BLOCKING)) {
                world.port().uncontrolled(new UncontrolledBehavior("a handler of " + node.name() + " waited for a lock",
                        "do not wait",
                        new IllegalStateException("waited here")));
            }
            if (bugs.contains(SLOW)) {
                if (SLOWED.getAndIncrement() == 0) {
                    System.err.println("slowly");
                }
                LockSupport.parkNanos(20_000_000);
            }
            if (Boolean.getBoolean(STALLS_MINIMIZER) && Thread.currentThread().getName().equals("heddle-minimizer")) {
                awaitInterrupt();
            }
            while (bugs.contains(HANGING)
                    || bugs.contains(SLUGGISH) && Thread.currentThread().getName().equals("heddle-watched")) {
                LockSupport.park();
            }
        }

        @Override
        public void stop(Node node) {
            greeted[node.index()] = 0;
        }

        @Override
        public Message command(Endpoint client, Node node, String text, int operation) {
            if (!text.equals("greet")) {
                throw new IllegalArgumentException("'" + text + "' is no command of toy");
            }
            return new Words(client, node.endpoint(), text, () -> received(node));
        }

        @Override
        public NodeView view(Node node) {
            boolean greedy = Stream.of(GREEDY, FLAKY, STUBBORN, ODD_ONE_OUT).anyMatch(bugs::contains);
            return new View(greeted[node.index()], greedy);
        }

        @Override
        public void reset() {
            if (bugs.contains(EXHAUSTING) && ++resets == 100) {
                throw new OutOfMemoryError("no memory today");
            }
            java.util.Arrays.fill(greeted, 0);
        }

        @Override
        public void close() {
            reset();
        }
    }

    private static final class Words extends Message {
        private final String words;
        private final Runnable effect;

        Words(Endpoint from, Endpoint to, String words, Runnable effect) {
            super(from, to);
            this.words = words;
            this.effect = effect;
        }

        @Override
        protected Message copy() {
            return new Words(from(), to(), words, effect);
        }

        @Override
        protected void perform() {
            effect.run();
        }

        @Override
        protected String describe() {
            return words;
        }
    }

    /** Returns the supplier to register in the catalog. */
    static Supplier<TargetFactory> supplier() {
        return ToyTargets::new;
    }

    private static void awaitInterrupt() {
        System.clearProperty(STALLS_MINIMIZER);
        System.err.println("slowly");
        while (Thread.getAllStackTraces().keySet().stream().noneMatch(
                hook -> hook.getName().equals("heddle-interrupted") && hook.getState() == Thread.State.TIMED_WAITING)) {
            Thread.yield();
        }
    }
}
