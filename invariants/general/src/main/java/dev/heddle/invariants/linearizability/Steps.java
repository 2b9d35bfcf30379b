package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;
import java.util.HashMap;
import java.util.Map;

/**
 * A cache of the specification's steps.
 *
 * @param <S> the state of the data
 */
final class Steps<S> {
    /** A group of operations with equal commands and equal replies. */
    record Kind(String command, Reply reply) {
        static Kind of(Operation operation) {
            return new Kind(operation.command(), operation.reply());
        }
    }

    /** A state that was reached, and its known successors; null stands for a wrong reply. */
    static final class State<S> {
        private final S value;
        private final Map<Kind, State<S>> next = new HashMap<>();

        private State(S value) {
            this.value = value;
        }
    }

    private final Model<S> model;
    /** Interns states, so that they can be compared by identity. */
    private final Map<S, State<S>> states = new HashMap<>();
    private int size;

    Steps(Model<S> model) {
        this.model = model;
    }

    /** Returns the state before the first operation. */
    State<S> initial() {
        return states.computeIfAbsent(model.spec().initial(), State::new);
    }

    /** Returns the number of cached steps. */
    int size() {
        return size;
    }

    /** Clears the cache. States that were returned before must not be used any more. */
    void clear() {
        states.clear();
        size = 0;
    }

    /** Returns the state after an operation of this kind, or null if its reply is wrong. */
    State<S> after(State<S> state, Kind kind) {
        State<S> known = state.next.get(kind);
        if (known != null || state.next.containsKey(kind)) {
            return known;
        }
        S value = model.step(state.value, kind.command, kind.reply);
        State<S> after = value == null ? null : states.computeIfAbsent(value, State::new);
        state.next.put(kind, after);
        size++;
        return after;
    }
}
