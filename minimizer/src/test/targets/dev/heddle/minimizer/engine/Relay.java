package dev.heddle.minimizer.engine;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.log.Note;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Nodes that add up numbers. {@code add 3} makes its receiver send its new sum to the next node as {@code Sum{…}},
 * which adds it and sends nothing. No node may reach the limit.
 *
 * <p>{@code write} and {@code sync} use the node's disk, {@code ask} sends a reply, {@code tell} sends the factor,
 * {@code later 3} adds by a timer, and {@code wait} is uncontrolled behavior. {@code publish} notes the sum for the
 * explanation, and {@code version} the factor.
 */
public record Relay(List<String> nodes, long limit, int factor, String unit) implements Target {

    /** Returns a target whose invariant fails when a sum reaches the limit. */
    public static Relay of(int nodes, long limit) {
        if (nodes < 2) {
            throw new IllegalArgumentException("a relay has two nodes at least");
        }
        return new Relay(IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList(), limit, 1, "");
    }

    /** Returns a target in which commands count twice. */
    public static Relay thatDoubles(int nodes, long limit) {
        return new Relay(of(nodes, limit).nodes(), limit, 2, "");
    }

    /** Returns a copy whose views show sums with the given unit. */
    public Relay withUnit(String text) {
        return new Relay(nodes, limit, factor, text);
    }

    private static final class Text extends Message {
        private final String text;
        private final World world;
        private final int factor;

        Text(Endpoint from, Endpoint to, String text, World world, int factor) {
            super(from, to);
            this.text = text;
            this.world = world;
            this.factor = factor;
        }

        @Override
        protected Message copy() {
            return new Text(from(), to(), text, world, factor);
        }

        @Override
        protected String describe() {
            return text;
        }

        @Override
        protected void perform() {
            Node node = to().node();
            if (text.startsWith("write")) {
                node.disk().write(text);
            } else if (text.startsWith("sync")) {
                node.disk().sync();
            } else if (text.startsWith("ask")) {
                world.port().respond(new Response(to(), from(), Response.NO_OPERATION, new Reply("sum of " + factor)));
            } else if (text.startsWith("publish")) {
                world.log().notes().add(Note.Kind.EVENT, Clause.of("produces %s", ((long[]) node.handle())[0]), "");
            } else if (text.startsWith("lose")) {
                world.log().notes().add(Note.Kind.FAILED_CALL, Clause.NONE, "");
            } else if (text.startsWith("version")) {
                world.log().notes().add(Note.Kind.EVENT, Clause.of("starts version %s", factor), Note.VERSION);
            } else if (text.startsWith("later")) {
                world.port().arm(new Late(to(), this));
            } else if (text.startsWith("wait")) {
                world.port().uncontrolled(
                        new UncontrolledBehavior(node.name() + " waited", "do not", new Throwable("here")));
            } else if (text.startsWith("tell")) {
                send("Sum{" + factor + "}");
            } else {
                add(node);
            }
        }

        private void send(String sum) {
            Node next = world.nodes().get((to().node().index() + 1) % world.size());
            world.port().send(new Text(to(), next.endpoint(), sum, world, factor));
        }

        private void add(Node node) {
            long amount = Long.parseLong(text.replaceAll("\\D", ""));
            long[] sum = (long[]) node.handle();
            sum[0] += text.startsWith("add") ? amount * factor : amount;
            if (text.startsWith("add")) {
                send("Sum{" + sum[0] + "}");
            }
        }
    }

    /** A timer that performs a deferred addition. */
    private static final class Late extends Timer {
        private final Text asked;

        Late(Endpoint owner, Text asked) {
            super(owner, 0);
            this.asked = asked;
        }

        @Override
        protected void perform() {
            asked.add(owner().node());
        }

        @Override
        protected String describe() {
            return "late";
        }
    }

    private record View(long sum, String unit) implements NodeView {
        @Override
        public void fields(java.util.function.BiConsumer<String, Object> field) {
            field.accept("sum", unit.isEmpty() ? sum : sum + unit);
        }
    }

    @Override
    public List<Invariant> invariants() {
        return List.of(new Limit("limit", limit));
    }

    @Override
    public List<Invariant> optionalInvariants() {
        return List.of(new Limit("half", limit / 2));
    }

    private record Limit(String id, long most) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> check(cluster, acted, most);
        }
    }

    private static Violation check(Cluster cluster, int acted, long limit) {
        if (limit < 0) {
            throw new AssertionError("no sum can keep to " + limit);
        }
        View view = acted < 0 ? null : (View) cluster.view(acted);
        return view == null || view.sum() < limit
                ? null
                : Violation.of("limit", List.of(cluster.name(acted)), "a sum of " + view.sum());
    }

    @Override
    public TargetSystem open(World world) {
        return new TargetSystem() {
            @Override
            public void start(Node node) {
                node.handle(new long[1]);
            }

            @Override
            public void stop(Node node) {
                // There is nothing to stop.
            }

            @Override
            public Message command(Endpoint client, Node node, String text, int number) {
                return new Text(client, node.endpoint(), text, world, factor);
            }

            @Override
            public NodeView view(Node node) {
                return new View(((long[]) node.handle())[0], unit);
            }

            @Override
            public void reset() {
                // All state is in the nodes.
            }

            @Override
            public void close() {
                // There is nothing to release.
            }
        };
    }
}
