package dev.heddle.harness.toy;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * One node with a counter. A command adds 1 twice: in its handler, which can be preempted between its read and its
 * write, and in a task.
 */
public record RacyTarget() implements Target {
    /** The place between the handler's read and its write. */
    public static final String PLACE = "Counter.java:7";

    /** The state of the node. */
    public static final class Counter implements NodeView {
        public int count;
        /** The number of additions that have ended. */
        public int added;
        /** True between the handler's read and its write. */
        public boolean halfDone;

        @Override
        public void fields(BiConsumer<String, Object> field) {
            field.accept("count", count);
            field.accept("added", added);
        }
    }

    /** An invariant on the state of the node. */
    public record Always(String id, Predicate<Counter> holds) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> acted < 0 || !(cluster.view(acted) instanceof Counter counter)
                    || holds.test(counter) ? null : Violation.of(id, List.of("n1"), "count=" + counter.count);
        }
    }

    @Override
    public List<String> nodes() {
        return List.of("n1");
    }

    @Override
    public List<Invariant> invariants() {
        return List.of(new Always("no-lost-update", counter -> counter.count == counter.added));
    }

    @Override
    public Workload workload() {
        return (count, rng) -> new Workload.Draw("add");
    }

    @Override
    public TargetSystem open(World world) {
        return new Running(world, new ToyThreads(world));
    }

    private record Process(Counter counter, ToyMailbox mailbox) {}

    private record Running(World world, ToyThreads threads) implements TargetSystem {
        @Override
        public void start(Node node) {
            node.handle(new Process(new Counter(), new ToyMailbox(world.port())));
        }

        @Override
        public Message command(Endpoint client, Node node, String text, int operation) {
            return new ToyMessage(client, node.endpoint(), text, message -> {
                Process process = (Process) node.handle();
                process.mailbox().add(message, () -> add(node, process.counter()));
            });
        }

        private void add(Node node, Counter counter) {
            world.port().submit(new ToyTask(node.endpoint(), "add", () -> {
                counter.count++;
                counter.added++;
            }));
            int read = counter.count;
            counter.halfDone = true;
            threads.reach(PLACE);
            counter.halfDone = false;
            counter.count = read + 1;
            counter.added++;
        }

        @Override
        public NodeView view(Node node) {
            return ((Process) node.handle()).counter();
        }

        @Override
        public boolean isPreempted() {
            return threads.isPreempted();
        }

        @Override
        public void abandon(Node node) {
            threads.abandon(node);
        }

        @Override
        public void stop(Node node) {}

        @Override
        public void reset() {}

        @Override
        public void close() {}
    }
}
