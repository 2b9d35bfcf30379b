package dev.heddle.invariants.linearizability;

import dev.heddle.invariants.linearizability.OperationHistory.Entry;
import dev.heddle.invariants.linearizability.TransitionCache.OperationKey;
import dev.heddle.invariants.linearizability.TransitionCache.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A search for an order of the operations on one part of the data that explains every reply.
 *
 * <p>The search is depth first, as in Jeannette Wing and Chun Gong, "Testing and Verifying Concurrent Objects", 1993.
 * The operation that is <i>due</i> is the first answered operation that is not in the order yet. The next operation in
 * the order must have been invoked before the due operation was answered. Candidates are tried in an order that rarely
 * needs backtracking: answered operations that change nothing, the due operation, operations after which the due
 * operation's reply is correct, and the others. Pending operations may be left out of the order; each one in it is a
 * <i>guess</i>.
 *
 * <p>The search skips the following without losing a solution: whenever a skipped branch leads to a valid order,
 * another branch leads to one of equal or shorter length.
 * <ul>
 *   <li>A configuration that was visited before with the same guesses or fewer. A configuration is the set of answered
 *       operations in the order so far, with the state they lead to (Gavin Lowe, "Testing for Linearizability", 2017).
 *   <li>A guess that changes nothing, or after which the next operation leads to the state that it would have led to
 *       without the guess.
 *   <li>All operations with one key except the one answered first, because they are interchangeable.
 *   <li>All alternatives to a read that may come next and has the right reply, because they can follow the read.
 * </ul>
 *
 * <p>Most solutions need few guesses, although many are possible. So the search first allows one guess in a row, and
 * doubles this limit whenever the limit may be the reason for not finding an order.
 *
 * <p>Work and memory are bounded by the number of times that an operation is applied to a state. Beyond this limit the
 * result is {@link Verdict#UNKNOWN}.
 *
 * @param <S> the state of the data
 */
final class LinearizationSearch<S> {
    /** The result of a search. */
    enum Verdict {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        /** The search reached its limit before it found an order. */
        UNKNOWN
    }

    private record Configuration(BitSet replied, State<?> state) {}

    /** A configuration on the current path, with the candidates known so far for the next operation. */
    private static final class Frame<S> {
        /** The operation that led to this configuration, or null at the beginning. */
        final Entry last;
        final State<S> state;
        /** The state before the last operation if that is a guess, or null. */
        final State<S> before;
        final BitSet guesses;
        /** The number of guesses at the end of the order. */
        final int inARow;
        /** The reads that directly follow the last operation. */
        final List<Entry> reads = new ArrayList<>(0);
        final BitSet replied;
        /** The position of the first answered operation that is not in the order. */
        int due;
        List<Entry> likely;
        List<Entry> others;
        int tried;

        Frame(
                Entry last, State<S> state, State<S> before, BitSet guesses, int inARow, BitSet replied, int due) {
            this.last = last;
            this.state = state;
            this.before = before;
            this.guesses = guesses;
            this.inARow = inARow;
            this.replied = replied;
            this.due = due;
        }
    }

    private final OperationHistory<S> history;
    private final TransitionCache<S> transitions;
    private final List<Entry> prefix;
    private final int bound;
    private final List<Frame<S>> path = new ArrayList<>();
    private final Map<Configuration, List<BitSet>> seen = new HashMap<>();
    private int tries;
    /** The maximum number of guesses in a row; {@link #limited} is true if it excluded a candidate. */
    private int limit = 1;
    private boolean limited;

    LinearizationSearch(Model<S> model, List<Operation> operations, int bound) {
        this(OperationHistory.of(model, operations), List.of(), bound);
    }

    /**
     * @param prefix the beginning of the order
     * @param bound the maximum number of times that an operation is applied to a state
     */
    LinearizationSearch(OperationHistory<S> history, List<Entry> prefix, int bound) {
        this.history = history;
        this.transitions = history.transitions();
        this.prefix = prefix;
        this.bound = bound;
    }

    /** Runs the search. Called once. */
    Verdict run() {
        Verdict verdict;
        do {
            limited = false;
            seen.clear();
            verdict = descend();
            limit *= 2;
        } while (limited && verdict == Verdict.NOT_LINEARIZABLE);
        return verdict;
    }

    private Verdict descend() {
        enter(start());
        while (!path.isEmpty()) {
            Frame<S> frame = path.getLast();
            if (frame.due == history.replied().size()) {
                return Verdict.LINEARIZABLE;
            }
            Entry next = next(frame);
            if (tries > bound) {
                return Verdict.UNKNOWN;
            } else if (next == null) {
                path.removeLast();
            } else {
                enter(after(frame, next));
            }
        }
        return Verdict.NOT_LINEARIZABLE;
    }

    private Frame<S> start() {
        BitSet replied = new BitSet();
        BitSet guesses = new BitSet();
        State<S> state = transitions.initial();
        for (Entry entry : prefix) {
            if (entry.isPending()) {
                guesses.set(entry.number());
            } else {
                replied.set(entry.position());
            }
            state = transitions.after(state, entry.key());
        }
        return new Frame<>(null, state, null, guesses, 0, replied, 0);
    }

    private Frame<S> after(Frame<S> frame, Entry next) {
        State<S> state = transitions.after(frame.state, next.key());
        return next.isPending()
                ? new Frame<>(next, state, frame.state, with(frame.guesses, next.number()), frame.inARow + 1,
                        (BitSet) frame.replied.clone(), frame.due)
                : new Frame<>(next, state, null, frame.guesses, 0, with(frame.replied, next.position()), frame.due);
    }

    private static BitSet with(BitSet set, int number) {
        BitSet more = (BitSet) set.clone();
        more.set(number);
        return more;
    }

    private static boolean isWithin(BitSet some, BitSet others) {
        BitSet rest = (BitSet) some.clone();
        rest.andNot(others);
        return rest.isEmpty();
    }

    /** Adds a configuration to the path, unless it was visited before with the same guesses or fewer. */
    private void enter(Frame<S> frame) {
        read(frame);
        List<BitSet> known =
                seen.computeIfAbsent(new Configuration(frame.replied, frame.state), c -> new ArrayList<>(1));
        for (BitSet guesses : known) {
            if (isWithin(guesses, frame.guesses)) {
                return;
            }
        }
        known.add(frame.guesses);
        path.add(frame);
    }

    /** Appends all reads that may come next and have the correct reply. */
    private void read(Frame<S> frame) {
        List<Entry> replied = history.replied();
        int looked = -1;
        while (true) {
            while (frame.replied.get(frame.due)) {
                frame.due++;
            }
            if (looked == frame.due || frame.due == replied.size()) {
                return;
            }
            looked = frame.due;
            for (int i = looked; i < replied.size(); i++) {
                Entry entry = replied.get(i);
                if (entry.isRead() && mayCome(frame, entry) && after(frame.state, entry) != null) {
                    frame.reads.add(entry);
                    frame.replied.set(i);
                }
            }
        }
    }

    private boolean mayCome(Frame<S> frame, Entry entry) {
        boolean isInOrder =
                entry.isPending() ? frame.guesses.get(entry.number()) : frame.replied.get(entry.position());
        return !isInOrder
                && entry.operation().invokedAt() < history.replied().get(frame.due).operation().repliedAt();
    }

    private Entry next(Frame<S> frame) {
        if (frame.likely == null) {
            frame.likely = likely(frame);
        }
        if (frame.tried < frame.likely.size()) {
            return frame.likely.get(frame.tried++);
        }
        if (frame.others == null) {
            frame.others = others(frame);
        }
        int other = frame.tried++ - frame.likely.size();
        return other < frame.others.size() ? frame.others.get(other) : null;
    }

    /** Returns the answered operations that change nothing, and the due operation. */
    private List<Entry> likely(Frame<S> frame) {
        List<Entry> likely = new ArrayList<>(2);
        List<Entry> replied = history.replied();
        Entry due = replied.get(frame.due);
        Set<OperationKey> keys = new HashSet<>(Set.of(due.key()));
        for (int i = frame.due + 1; i < replied.size(); i++) {
            Entry entry = replied.get(i);
            if (!mayCome(frame, entry)) {
                continue;
            }
            boolean isFirstWithKey = keys.add(entry.key());
            if (isFirstWithKey && leads(frame, entry) == frame.state) {
                likely.add(entry);
            }
        }
        if (leads(frame, due) != null) {
            likely.add(due);
        }
        return likely;
    }

    /**
     * Returns the other operations that change the state, beginning with those that make the due operation's reply
     * correct.
     */
    private List<Entry> others(Frame<S> frame) {
        List<Entry> leading = new ArrayList<>();
        List<Entry> rest = new ArrayList<>();
        List<Entry> replied = history.replied();
        Set<OperationKey> keys = new HashSet<>(Set.of(replied.get(frame.due).key()));
        List<Entry> candidates = new ArrayList<>(replied.subList(frame.due + 1, replied.size()));
        candidates.addAll(history.pending());
        for (Entry entry : candidates) {
            if (!mayCome(frame, entry)) {
                continue;
            }
            boolean isFirstWithKey = keys.add(entry.key());
            if (isFirstWithKey) {
                add(frame, entry, leading, rest);
            }
        }
        leading.addAll(rest);
        return leading;
    }

    private void add(Frame<S> frame, Entry entry, List<Entry> leading, List<Entry> rest) {
        State<S> state = leads(frame, entry);
        if (state == null || state == frame.state) {
            return;
        } else if (entry.isPending() && frame.inARow == limit) {
            limited = true;
            return;
        }
        (after(state, history.replied().get(frame.due)) == null ? rest : leading).add(entry);
    }

    /** Returns the state after an operation, or null if the guess before the operation made no difference. */
    private State<S> leads(Frame<S> frame, Entry entry) {
        State<S> state = after(frame.state, entry);
        boolean inVain = frame.before != null && frame.reads.isEmpty() && after(frame.before, entry) == state;
        return inVain ? null : state;
    }

    private State<S> after(State<S> state, Entry entry) {
        tries++;
        return transitions.after(state, entry.key());
    }

    /** Returns the order found. */
    List<Entry> order() {
        List<Entry> order = new ArrayList<>(prefix);
        for (Frame<S> frame : path) {
            if (frame.last != null) {
                order.add(frame.last);
            }
            order.addAll(frame.reads);
        }
        return order;
    }
}
