package dev.heddle.invariants.linearizability;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.error.HookError;
import java.util.function.Predicate;

/**
 * The specification of the data and the commands that are known to be reads.
 *
 * @param reads accepts the commands that never change the state
 * @param <S> the state of the data
 */
record Model<S>(SequentialSpec<S> spec, Predicate<String> reads) {
    /** Returns a model without known reads. */
    static <S> Model<S> of(SequentialSpec<S> spec) {
        return new Model<>(spec, command -> false);
    }

    /** Returns the state after an operation, or null if the reply is wrong in this state. */
    S step(S state, String command, Reply reply) {
        S after = spec.step(state, command, reply);
        if (after != null && reads.test(command) && !after.equals(state)) {
            throw HookError.wrong("Linearizability.withReads", "treats '" + command
                    + "' as a read, but in the model it changes " + state + " to " + after);
        }
        return after;
    }

    boolean isRead(Operation operation) {
        return reads.test(operation.command());
    }
}
