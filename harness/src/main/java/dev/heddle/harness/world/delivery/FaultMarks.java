package dev.heddle.harness.world.delivery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The marks that faults have left on the nodes. A fault on a link or a message marks both of its ends. */
public final class FaultMarks {
    private static final int HARMS = Harm.values().length;

    private final StepContext context;
    private final History history;
    /** The last time at which each node suffered each harm. */
    private final MarkTime[][] latest;
    private final BitSet marked = new BitSet();
    private final List<LastingMark> lasting = new ArrayList<>();
    private final List<BooleanSupplier> aftereffects = new ArrayList<>();

    /** A point in an execution. Many steps can have the same time, so only the step gives the order. */
    public record MarkTime(long step, long nanos) {
        private static final MarkTime NEVER = new MarkTime(-1, -1);

        public boolean exists() {
            return step >= 0;
        }
    }

    private record LastingMark(Node node, Harm harm, BooleanSupplier lasts) {}

    public FaultMarks(int nodes, StepContext context, History history) {
        this.context = context;
        this.history = history;
        latest = new MarkTime[nodes][HARMS];
    }

    public void clear() {
        for (MarkTime[] ofNode : latest) {
            Arrays.fill(ofNode, MarkTime.NEVER);
        }
        marked.clear();
        lasting.clear();
        aftereffects.clear();
    }

    public MarkTime now() {
        return new MarkTime(history.steps(), context.nowNanos());
    }

    /** Records a harm that happens now. */
    public void add(Node node, Harm harm) {
        latest[node.index()][harm.ordinal()] = now();
        marked.set(node.index());
    }

    /** Records a harm that begins now, and lasts as long as a condition holds. */
    public void addWhile(Node node, Harm harm, BooleanSupplier lasts) {
        add(node, harm);
        lasting.add(new LastingMark(node, harm, lasts));
    }

    /** Records that a fault has broken or delayed the traffic between two nodes. */
    public void disruptLink(Node from, Node to) {
        Harm harm = Contacts.arePeers(from, to) ? Harm.DISRUPTION : Harm.ERROR;
        add(from, harm);
        add(to, harm);
    }

    /** Records that the network has lost a message. */
    public void lose(Message message) {
        Node to = message.to().node();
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

    /** Brings the lasting marks up to date. Called before each command, fault, repair and change of phase. */
    public void refresh() {
        lasting.removeIf(mark -> !mark.lasts.getAsBoolean());
        lasting.forEach(mark -> add(mark.node, mark.harm));
    }

    public boolean isMarked(Node node) {
        return marked.get(node.index());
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

    /**
     * Records an effect of a fault that ends by itself, and that the application cannot shorten, such as the pause
     * before a restart. The deadlines of a recovery phase start after it.
     */
    public void addAftereffect(BooleanSupplier lasts) {
        aftereffects.add(lasts);
    }

    /** Returns a new list of the {@linkplain #addAftereffect aftereffects}, some of which may be over. */
    public List<BooleanSupplier> aftereffects() {
        return new ArrayList<>(aftereffects);
    }
}
