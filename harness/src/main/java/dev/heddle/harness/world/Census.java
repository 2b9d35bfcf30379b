package dev.heddle.harness.world;

import dev.heddle.harness.invariant.Leftover;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.StepContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The resources that the application has created in an execution and may fail to release, such as actors and threads.
 */
public final class Census {

    /** The id of the invariant that needs the census. */
    public static final String INVARIANT = "no-leaks";
    private static final int FIRST_PRUNING = 256;

    private final StepContext context;
    private final History history;
    private final ClientHistory clients;
    private final List<Entry> entries = new ArrayList<>();
    private int pruneAt;
    private boolean probed;
    private boolean enabled;

    /** A resource that can leak. */
    public interface Item {

        boolean exists();

        /** Returns the number of messages queued in the item. */
        default int backlog() {
            return 0;
        }
    }

    /** @param batch equal for items that were created together; null if no ordinary command caused them */
    private record Entry(Node node, int incarnation, Label label, @Nullable Object batch, Item item) {

        boolean exists() {
            return node.up() && node.incarnation() == incarnation && item.exists();
        }
    }

    /** The description of an item. Its origin is computed on demand, because that needs a stack trace. */
    private static final class Label {

        private final String kind;
        private final Supplier<String> source;
        private @Nullable String origin;

        Label(String kind, Supplier<String> source) {
            this.kind = kind;
            this.source = source;
        }

        private String origin() {
            if (origin == null) {
                origin = source.get();
            }
            return origin;
        }

        boolean hasOrigin() {
            return !origin().isEmpty();
        }

        Clause clause() {
            return hasOrigin() ? Clause.of("%s created at %s", kind, origin()) : Clause.value(kind);
        }
    }

    Census(StepContext context, History history, ClientHistory clients) {
        this.context = context;
        this.history = history;
        this.clients = clients;
    }

    void clear() {
        entries.clear();
        probed = false;
        pruneAt = FIRST_PRUNING;
    }

    /** Enables or disables the census for the following executions. It never affects their steps. */
    public void enable(boolean wanted) {
        enabled = wanted;
    }

    /** Returns true if new items must be {@linkplain #add added}. False in existing tests, which have no commands. */
    public boolean isEnabled() {
        return enabled && !context.deviations().areEnabled();
    }

    /**
     * Records a new item.
     *
     * @param kind the noun for such items, such as {@code threads}
     * @param origin returns the source location where the item was created, or an empty string if a runtime manages the
     *     item, as with a sharded entity. Only the backlog of such an item counts.
     */
    public void add(Node node, String kind, Supplier<String> origin, Item item) {
        if (entries.size() >= pruneAt) {
            entries.removeIf(entry -> !entry.exists());
            pruneAt = FIRST_PRUNING + 2 * entries.size();
        }
        Object batch = clients.events().isEmpty() || probed ? null : history.steps();
        entries.add(new Entry(node, node.incarnation(), new Label(kind, origin), batch, item));
    }

    /** Stops tracking new resources, because the commands of a load or of a recovery phase would appear as leaks. */
    public void probesBegin() {
        probed = true;
    }

    void probesEnd() {
        probed = false;
    }

    /** Returns the items that exist now, by node and origin. */
    public List<Leftover> leftovers() {
        Map<Map.Entry<String, Clause>, List<Entry>> groups = new LinkedHashMap<>();
        List<Leftover> leftovers = new ArrayList<>();
        for (Entry entry : entries.stream().filter(Entry::exists).toList()) {
            if (entry.batch != null && entry.label.hasOrigin()) {
                groups.computeIfAbsent(Map.entry(entry.node.name(), entry.label.clause()), key -> new ArrayList<>())
                        .add(entry);
            }
            int backlog = entry.item.backlog();
            if (backlog > 0) {
                Clause waiting = Clause.of("%s waiting for %s", "messages", entry.label.clause());
                leftovers.add(new Leftover(entry.node.name(), waiting, backlog));
            }
        }
        groups.forEach((key, group) -> leftovers.add(new Leftover(key.getKey(), key.getValue(), batches(group))));
        return leftovers;
    }

    private static int batches(List<Entry> entries) {
        return (int) entries.stream().map(Entry::batch).distinct().count();
    }
}
