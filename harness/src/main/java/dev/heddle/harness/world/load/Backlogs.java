package dev.heddle.harness.world.load;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.StepContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The mailboxes, stashes, pools and other queues in which work has piled up. Adapters report them only while an
 * execution is being explained, and that never affects its steps.
 */
public final class Backlogs {
    /** The size up to which a queue counts as keeping up. */
    private static final int ORDINARY_SIZE = 4;

    private static final int MAX_FOLLOWED = 256;

    private final StepContext context;

    /** The queues that have exceeded the ordinary size. Asking for an identity hash would change the execution. */
    private final List<WatchedQueue> followed = new ArrayList<>();

    /** The number of threads that wait at each source location, for each process. */
    private final Map<Line, int[]> waitingThreads = new HashMap<>();

    /** The number of items that each full queue has dropped, by the queue's name. */
    private final SortedMap<String, Integer> dropped = new TreeMap<>();

    private boolean wanted;

    private record Line(String node, int incarnation, String location) {}

    /**
     * The description of a queue.
     *
     * @param name a phrase such as {@code the mailbox of n1/orders}
     * @param obstacle a clause about what holds the queue up, or an empty string
     * @param location the source line of that obstacle, or else of the code that fills the queue, or an empty string
     */
    public record Label(String name, String obstacle, String location) {
        public static Label of(String name) {
            return new Label(name, "", "");
        }
    }

    /**
     * A queue that gets another item.
     *
     * @param size may throw if a suspended thread holds the queue's lock
     * @param label may be slow, and is called within the code that adds an item
     * @param holdsData true for a list or a map, which may as well be meant to grow
     */
    public record Source(Object queue, IntSupplier size, Supplier<Label> label, boolean holdsData) {
        public Source(Object queue, IntSupplier size, Supplier<Label> label) {
            this(queue, size, label, false);
        }

        OptionalInt sizeIfReadable() {
            try {
                return OptionalInt.of(size.getAsInt());
            } catch (RuntimeException locked) {
                return OptionalInt.empty();
            }
        }
    }

    public Backlogs(StepContext context) {
        this.context = context;
    }

    /** Begins an execution, in which backlogs are not followed. */
    public void clear() {
        wanted = false;
        followed.clear();
        waitingThreads.clear();
        dropped.clear();
    }

    /** Follows the backlogs for the rest of the execution. */
    public void follow() {
        wanted = true;
    }

    public boolean areWanted() {
        return wanted;
    }

    /**
     * Reports that the running code adds an item to a queue on its own node.
     *
     * @param item returns the kind of item, such as the class of a message
     */
    public void add(Source source, Supplier<String> item) {
        Endpoint running = context.running();
        if (running != null && running.node() != null) {
            add(running.node(), source, item);
        }
    }

    /** Reports that an item is added to a queue, which is lost if the given node crashes. */
    public void add(Node node, Source source, Supplier<String> item) {
        OptionalInt size = source.sizeIfReadable();
        if (size.isEmpty()) {
            return;
        }
        Optional<WatchedQueue> known = followed.stream().filter(backlog -> backlog.isOf(source.queue)).findFirst();
        if (size.getAsInt() <= ORDINARY_SIZE) {
            known.ifPresent(backlog -> backlog.keepsUp(context.nowNanos()));
        } else {
            known.or(() -> beginToFollow(node, source))
                    .ifPresent(backlog -> backlog.grow(size.getAsInt(), item.get(), context.nowNanos()));
        }
    }

    private Optional<WatchedQueue> beginToFollow(Node node, Source source) {
        // Most lists and maps belong to one request, and soon become garbage.
        if (followed.size() == MAX_FOLLOWED) {
            followed.removeIf(backlog -> backlog.holdsData() && backlog.largest().isEmpty());
        }
        if (followed.size() == MAX_FOLLOWED) {
            followed.removeIf(backlog -> backlog.largest().isEmpty());
        }
        if (followed.size() == MAX_FOLLOWED) {
            return Optional.empty();
        }
        WatchedQueue backlog = new WatchedQueue(node, source, context.nowNanos());
        followed.add(backlog);
        return Optional.of(backlog);
    }

    /** Records the size of each backlog. */
    public void sample() {
        followed.forEach(backlog -> backlog.sample(context.nowNanos()));
    }

    /** Reports that a thread begins to wait while it works for a request. Returns the action that ends the wait. */
    public Runnable waits(Node node, String location) {
        int[] count = waitingThreads
                .computeIfAbsent(new Line(node.name(), node.incarnation(), location), first -> new int[1]);
        Label label = new Label("the number of threads on " + node.name() + " that wait at " + location, "", location);
        count[0]++;
        add(node, new Source(count, () -> count[0], () -> label), () -> "");
        return () -> count[0]--;
    }

    /** Reports that a full queue drops an item. */
    public void dropFrom(String queue) {
        if (wanted) {
            dropped.merge(queue, 1, Integer::sum);
        }
    }

    /** Returns the number of items that each full queue has dropped, by the queue's name. */
    public SortedMap<String, Integer> dropped() {
        return new TreeMap<>(dropped);
    }

    public List<WatchedQueue> all() {
        return Collections.unmodifiableList(followed);
    }
}
