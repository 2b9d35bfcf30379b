package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.invariants.linearizability.LinearizationSearch.Verdict;
import dev.heddle.invariants.linearizability.Replies.Meaning;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Linearizability: there is an ordering of client operations that respects real time and explains every reply
 * (Herlihy and Wing, 1990).
 *
 * <p>Checked after each reply to a client, so an execution ends with the first reply that no ordering explains. Each
 * part of the data is checked separately, which is exact, because linearizability is local (Herlihy and Wing, Theorem
 * 1).
 *
 * <p>There are no false alarms. An operation without a reply, or with a reply of unknown meaning, may have taken
 * effect at any time since its invocation, or never. An operation that the client retried or the network duplicated is
 * one operation, and its first result counts. A refusal counts only while there is one copy of the command, because it
 * does not indicate which copy was refused. If a search reaches its limit, the part is no longer checked, and the
 * execution is {@linkplain Monitor#gaveUp undecided}.
 *
 * @param <S> the state of the data
 */
public final class Linearizability<S> implements Invariant {
    /** The id in reports and on the command line. */
    public static final String ID = "linearizability";

    private static final int DEFAULT_BOUND = 100_000;

    private final Model<S> model;
    private final Replies replies;
    private final int bound;
    private final boolean repeating;

    private Linearizability(Model<S> model, Replies replies, int bound, boolean repeating) {
        this.model = model;
        this.replies = replies;
        this.bound = bound;
        this.repeating = repeating;
    }

    /** Returns the invariant, treating every reply as a result. */
    public static <S> Linearizability<S> of(SequentialSpec<S> spec) {
        return new Linearizability<>(Model.of(spec), response -> Meaning.RESULT, DEFAULT_BOUND, false);
    }

    /** Returns a copy that classifies replies as results, refusals or unknown outcomes. */
    public Linearizability<S> withReplies(Replies meanings) {
        return new Linearizability<>(model, meanings, bound, repeating);
    }

    /**
     * Returns a copy that is faster because some commands are known never to change the state. If such a command does
     * change the state, the run ends with an error.
     */
    public Linearizability<S> withReads(Predicate<String> reads) {
        return new Linearizability<>(new Model<>(model.spec(), reads), replies, bound, repeating);
    }

    /**
     * Returns a copy with a limit on the work of one search.
     *
     * @param tries the maximum number of times that a search applies an operation to a state
     */
    public Linearizability<S> withBound(int tries) {
        return new Linearizability<>(model, replies, tries, repeating);
    }

    /**
     * Returns a copy for a system that does not recognize repeated commands: each copy, whether the client sent it
     * again or the network duplicated it, may take effect once more.
     */
    public Linearizability<S> withRepetitions() {
        return new Linearizability<>(model, replies, bound, true);
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Monitor newMonitor() {
        return new HistoryMonitor();
    }

    @Override
    public String needs() {
        return "a client command that returns a result";
    }

    /** An operation and the state of its copies. */
    private static final class Tracked {
        final Part<?> part;
        final Operation invoked;
        int copies = 1;
        boolean replied;
        /** True if the operation was removed from the history. */
        boolean refused;

        Tracked(Part<?> part, Operation invoked) {
            this.part = part;
            this.invoked = invoked;
        }
    }

    private final class HistoryMonitor implements EventMonitor {
        private final Map<String, Part<S>> parts = new HashMap<>();
        private final Map<Integer, Tracked> operations = new HashMap<>();
        private final BitSet calls = new BitSet();
        private int seen;
        private boolean gaveUp;
        private boolean judged;

        @Override
        public boolean judged() {
            return judged;
        }

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            List<ClientEvent> events = cluster.clients();
            while (seen < events.size()) {
                int now = seen++;
                ClientEvent event = events.get(now);
                if (event instanceof ClientEvent.Invoked) {
                    invoked(event, now);
                } else if (event instanceof ClientEvent.Replied response && hasMeaning(response)) {
                    Tracked operation = operations.get(event.operation());
                    Verdict verdict = replied(operation, response.reply(), now);
                    if (verdict == Verdict.NOT_LINEARIZABLE) {
                        return violation(cluster, event, operation);
                    }
                    gaveUp |= verdict == Verdict.UNKNOWN;
                }
            }
            return null;
        }

        /** Returns false for the end of a session, and for a call that has failed, whose effect is unknown. */
        private boolean hasMeaning(ClientEvent.Replied response) {
            return operations.containsKey(response.operation())
                    && !(response.error() && calls.get(response.operation()));
        }

        private void invoked(ClientEvent event, int now) {
            if (event.begins(ClientEvent.Role.SESSION)) {
                return;
            } else if (operations.containsKey(event.operation())) {
                again(operations.get(event.operation()), now);
                return;
            }
            calls.set(event.operation(), event.begins(ClientEvent.Role.CALL));
            Part<S> part = parts.computeIfAbsent(
                    model.spec().part(event.text()), name -> new Part<>(model, bound));
            Operation operation = Operation.pending(event.client(), event.text(), now);
            operations.put(event.operation(), new Tracked(part, operation));
            part.invoked(operation);
        }

        private void again(Tracked operation, int now) {
            Operation first = operation.invoked;
            if (operation.refused && !operation.replied) {
                operation.refused = false;
                operation.part.invoked(first);
            } else if (repeating) {
                operation.part.invoked(Operation.pending(first.client(), first.command(), now));
            }
            operation.copies++;
        }

        private Verdict replied(Tracked operation, Reply response, int now) {
            Meaning meaning = operation.replied ? Meaning.UNKNOWN : replies.of(response);
            if (meaning == Meaning.RESULT) {
                operation.replied = true;
                judged = true;
                return operation.part.replied(operation.invoked.replied(now, response));
            } else if (meaning == Meaning.REFUSAL && operation.copies == 1) {
                operation.refused = true;
                return operation.part.refused(operation.invoked);
            }
            return Verdict.LINEARIZABLE;
        }

        @Override
        public boolean gaveUp() {
            return gaveUp;
        }

        private Violation violation(Cluster cluster, ClientEvent event, Tracked operation) {
            String part = model.spec().part(operation.invoked.command());
            return Violation.of(ID, List.of(cluster.name(event.node())),
                    Clause.of("no order of the operations%s explains the replies: %s",
                            part.isEmpty() ? "" : Clause.of(" on %s", part), operation.part.conflict()));
        }
    }
}
