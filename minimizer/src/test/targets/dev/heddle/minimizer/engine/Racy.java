package dev.heddle.minimizer.engine;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Resumption;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import dev.heddle.harness.world.thread.Waiter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * One node with a mailbox and a counter, which must equal the number of additions.
 *
 * <ul>
 *   <li>{@code add} adds 1 twice: in its handler, which can be preempted between its read and its write, and in a task.
 *   <li>{@code tell} sends the node a message with the number of earlier {@code count}s, which spoils the counter.
 *   <li>{@code later} submits a task of {@code n1/worker}, and {@code ask} sends the node a message. {@code check}
 *       spoils the counter while either is pending.
 *   <li>{@code log} sends an internal message.
 * </ul>
 */
public final class Racy implements Target, TargetSystem, NodeView {
    private final World world;
    private final Deque<Text> mailbox = new ArrayDeque<>();
    private Waiter preempted;
    private boolean handling;
    private int count;
    private int added;
    private int tells;
    private boolean late;

    public Racy() {
        this(null);
    }

    private Racy(World world) {
        this.world = world;
    }

    private final class Text extends Message {
        private final String text;

        Text(Endpoint from, Endpoint to, String text) {
            super(from, to);
            this.text = text;
        }

        @Override
        public boolean isInternal() {
            return text.equals("Log");
        }

        @Override
        protected Message copy() {
            return new Text(from(), to(), text);
        }

        @Override
        protected String describe() {
            return text;
        }

        @Override
        protected void perform() {
            world.port().queue(this);
            mailbox.add(this);
            if (mailbox.size() == 1 && !handling) {
                world.port().ready(this, Racy.this::handleFirst);
            }
        }
    }

    private void handleFirst() {
        handling = true;
        handle(mailbox.remove());
        handling = false;
        if (!mailbox.isEmpty()) {
            world.port().ready(mailbox.peek(), this::handleFirst);
        }
    }

    private void handle(Text message) {
        Endpoint self = message.to();
        switch (message.text) {
            case "add" -> add(self);
            case "tell" -> new Text(self, self, "Told{" + tells + "}").perform();
            case "count" -> tells++;
            case "log" -> world.port().ready(new Text(self, endpoint("n1/logger"), "Log"), () -> {});
            case "later" -> {
                late = true;
                submit(endpoint("n1/worker"), () -> late = false);
            }
            case "ask" -> {
                late = true;
                new Text(self, self, "Answer").perform();
            }
            case "Answer" -> late = false;
            case "check" -> count -= late ? 1 : 0;
            default -> count--;
        }
    }

    private Endpoint endpoint(String name) {
        return world.port().endpoint(world.node("n1"), name);
    }

    private void add(Endpoint self) {
        submit(self, () -> {
            count++;
            added++;
        });
        int read = count;
        if (world.preemptions().reach(new Preemptions.Reached(self,
                new Site("Racy.java:7", "", true, Granularity.MEMORY), null, Preemptions.Sharing.SHARED), () -> true)) {
            Thread thread = Thread.currentThread();
            preempted = () -> thread;
            world.port().ready(new Resumption(self, "Racy.java:7", 0), () -> world.threads().resume(preempted));
            world.threads().suspend(preempted);
            preempted = null;
            if (!self.node().up()) {
                throw new ProcessEnded();
            }
        }
        count = read + 1;
        added++;
    }

    private void submit(Endpoint owner, Runnable body) {
        world.port().submit(new Task(owner) {
            @Override
            protected void perform() {
                body.run();
            }

            @Override
            protected String describe() {
                return "work";
            }
        });
    }

    @Override
    public List<String> nodes() {
        return List.of("n1");
    }

    @Override
    public List<Invariant> invariants() {
        return List.of(new Invariant() {
            @Override
            public String id() {
                return "counted";
            }

            @Override
            public Monitor newMonitor() {
                return (cluster, acted) -> cluster.view(0) instanceof Racy node && node.count != node.added
                        ? Violation.of(id(), List.of("n1"), "the count is wrong")
                        : null;
            }
        });
    }

    @Override
    public TargetSystem open(World opened) {
        return new Racy(opened);
    }

    @Override
    public void start(Node node) {
        mailbox.clear();
        handling = false;
        late = false;
        count = 0;
        added = 0;
        tells = 0;
    }

    @Override
    public void abandon(Node node) {
        if (preempted != null) {
            world.threads().visit(preempted);
        }
    }

    @Override
    public boolean isPreempted() {
        return preempted != null;
    }

    @Override
    public Message command(Endpoint client, Node node, String text, int operation) {
        return new Text(client, node.endpoint(), text);
    }

    @Override
    public NodeView view(Node node) {
        return this;
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        field.accept("count", count);
    }

    @Override
    public void stop(Node node) {}

    @Override
    public void reset() {}

    @Override
    public void close() {}
}
