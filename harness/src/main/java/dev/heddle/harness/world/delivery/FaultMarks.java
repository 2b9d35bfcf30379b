package dev.heddle.harness.world.delivery;

import dev.heddle.harness.world.disk.DiskError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The marks that faults have left on the nodes. A fault on a link or a message marks both of its ends. */
public final class FaultMarks {
    private static final int HARMS = Harm.values().length;

    private final StepContext context;
    private final History history;
    /** The last time at which each node suffered each harm. */
    private final MarkTime[][] latest;
    private final long[] firstNanos;
    private final BitSet marked = new BitSet();
    private final BitSet markedBeyondSkew = new BitSet();
    private final List<LastingMark> lasting = new ArrayList<>();
    private final List<Aftereffect> aftereffects = new ArrayList<>();

    /** A fault that adds all its marks itself. Any other leaves an {@link Harm#ERROR} on the nodes that it names. */
    public interface SelfMarking {}

    /** A point in an execution. Many steps can have the same time, so only the step gives the order. */
    public record MarkTime(long step, long nanos) {
        private static final MarkTime NEVER = new MarkTime(-1, -1);

        public boolean exists() {
            return step >= 0;
        }
    }

    private record LastingMark(Node node, Harm harm, BooleanSupplier lasts) {}

    private record Aftereffect(BooleanSupplier lasts, BooleanSupplier matters) {
        boolean holdsDeadlines() {
            return lasts.getAsBoolean() && matters.getAsBoolean();
        }
    }

    public FaultMarks(int nodes, StepContext context, History history) {
        this.context = context;
        this.history = history;
        latest = new MarkTime[nodes][HARMS];
        firstNanos = new long[nodes];
    }

    public void clear() {
        for (MarkTime[] ofNode : latest) {
            Arrays.fill(ofNode, MarkTime.NEVER);
        }
        marked.clear();
        markedBeyondSkew.clear();
        lasting.clear();
        aftereffects.clear();
    }

    public MarkTime now() {
        return new MarkTime(history.steps(), context.nowNanos());
    }

    /** Records a harm that happens now. */
    public void add(Node node, Harm harm) {
        latest[node.index()][harm.ordinal()] = now();
        if (!isMarked(node)) {
            firstNanos[node.index()] = context.nowNanos();
            marked.set(node.index());
        }
        if (harm != Harm.SMALL_SKEW) {
            markedBeyondSkew.set(node.index());
        }
    }

    /** Records a harm that begins now, and lasts as long as a condition holds. */
    public void addWhile(Node node, Harm harm, BooleanSupplier lasts) {
        add(node, harm);
        renewWhile(node, harm, lasts);
    }

    /** Records a harm for as long as a condition holds. It leaves no mark if it ends within the current step. */
    public void renewWhile(Node node, Harm harm, BooleanSupplier lasts) {
        lasting.add(new LastingMark(node, harm, lasts));
    }

    /** Records that a fault has broken or delayed the traffic between two nodes. */
    public void disruptLink(Node from, Node to) {
        add(from, harmToLink(from, to));
        add(to, harmToLink(from, to));
    }

    static Harm harmToLink(Node from, Node to) {
        return Contacts.arePeers(from, to) ? Harm.DISRUPTION : Harm.ERROR;
    }

    /** Records that the network has lost a message. */
    public void lose(Message message) {
        Node to = message.to().requireNode();
        Node from = Objects.requireNonNullElse(message.from().node(), to);
        if (!isMarked(to)) {
            // The receiver has yet to start, or has exited of its own accord.
            return;
        }
        if (message instanceof Packet && message.isRetransmitted()) {
            // TCP either sends the segment again, or reports an error.
            disruptLink(from, to);
        } else {
            add(from, Harm.LOSS);
            add(to, Harm.LOSS);
        }
    }

    /** Renews what lasts, and forgets what is over. Called before each command, fault, repair and change of phase. */
    public void refresh() {
        aftereffects.removeIf(effect -> !effect.lasts.getAsBoolean());
        lasting.removeIf(mark -> !mark.lasts.getAsBoolean());
        lasting.forEach(mark -> add(mark.node, mark.harm));
    }

    public boolean isMarked(Node node) {
        return marked.get(node.index());
    }

    /** Returns true if a node has suffered more than a {@link Harm#SMALL_SKEW}. */
    public boolean isMarkedBeyondSkew(Node node) {
        return markedBeyondSkew.get(node.index());
    }

    /** Returns true if a node got its first mark no later than the given time. */
    public boolean wasMarkedBy(Node node, long nanos) {
        return isMarked(node) && firstNanos[node.index()] <= nanos;
    }

    /** Returns the last time at which a node is known to have suffered a harm. */
    public MarkTime latest(Node node, Harm harm) {
        for (LastingMark mark : lasting) {
            if (mark.node == node && mark.harm == harm && mark.lasts.getAsBoolean()) {
                return now();
            }
        }
        return latest[node.index()][harm.ordinal()];
    }

    /** Returns the last time at which a node is known to have suffered any harm, or -1. */
    public long latestNanos(Node node) {
        if (!isMarked(node)) {
            return MarkTime.NEVER.nanos();
        }
        return Arrays.stream(Harm.values()).mapToLong(harm -> latest(node, harm).nanos()).max().orElseThrow();
    }

    /**
     * Returns the time until which a fault was, or will be, in effect on a node. The other harms do not count: they
     * also follow from symptoms, or last until the application acts, so they could renew their own excuse forever.
     */
    public long faultEndNanos(Node node) {
        if (node.disk().isDue(DiskError.FULL)) {
            return context.nowNanos();
        }
        return Stream.of(Harm.SMALL_SKEW, Harm.ERROR, Harm.DISRUPTION).mapToLong(harm -> latest(node, harm).nanos())
                .reduce(node.hitUntilNanos(), Math::max);
    }

    /**
     * Records an effect of a fault that ends by itself, and that the application cannot shorten, such as the pause
     * before a restart. The deadlines of a recovery phase start after it.
     */
    public void addAftereffect(BooleanSupplier lasts) {
        addAftereffect(lasts, () -> true);
    }

    /** Records an aftereffect that counts only while a second condition holds, which may come and go. */
    public void addAftereffect(BooleanSupplier lasts, BooleanSupplier matters) {
        aftereffects.add(new Aftereffect(lasts, matters));
    }

    /** Returns a new list of the {@linkplain #addAftereffect aftereffects}, some of which may be over. */
    public List<BooleanSupplier> aftereffects() {
        List<BooleanSupplier> conditions = new ArrayList<>();
        aftereffects.forEach(effect -> conditions.add(effect::holdsDeadlines));
        return conditions;
    }
}
