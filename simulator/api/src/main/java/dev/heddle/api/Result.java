package dev.heddle.api;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * The result of an {@link Operation}.
 *
 * @param values the values that a successful read or dequeue has returned
 * @param numbers an id, a token, a count or an offset; for a poll, the offset of each value
 * @param session see {@link #inSession}
 * @param reason the reason why the operation has not succeeded, or an empty string
 */
public record Result(Outcome outcome, List<Integer> values, List<Long> numbers, long session, String reason) {
    /** The three outcomes, which are Jepsen's {@code :ok}, {@code :fail} and {@code :info}. */
    public enum Outcome {
        OK, FAILED, UNKNOWN
    }

    public Result {
        values = List.copyOf(values);
        numbers = List.copyOf(numbers);
    }

    /** Returns the success of a write, of an action, or of a dequeue that has found the queue empty. */
    public static Result ok() {
        return ok(List.of());
    }

    /** Returns the success of a dequeue, or of a read of a register. */
    public static Result ok(int value) {
        return ok(List.of(value));
    }

    /** Returns the success of a read of a list, in its order, or of a set. The values are copied. */
    public static Result ok(Collection<Integer> values) {
        return new Result(Outcome.OK, List.copyOf(values), List.of(), 0, "");
    }

    /** Returns a success with an id, a fencing token, a counter's value, or the offset of an append to a log. */
    public static Result ok(long number) {
        return new Result(Outcome.OK, List.of(), List.of(number), 0, "");
    }

    /**
     * Returns the success of a poll, with its records in the order in which the consumer has got them.
     *
     * @throws IllegalArgumentException unless there is one offset for each value
     */
    public static Result records(List<Long> offsets, List<Integer> values) {
        if (offsets.size() != values.size()) {
            throw new IllegalArgumentException(
                    "each record needs one offset, but there are " + offsets.size() + " for " + values.size());
        }
        return new Result(Outcome.OK, values, offsets, 0, "");
    }

    /**
     * Returns the result of an operation that has had no effect, <b>and never will</b>. Examples are a follower's
     * refusal, and a compare-and-set that has found another value. If in doubt, the outcome is {@link #unknown}.
     */
    public static Result failed(String reason) {
        return new Result(Outcome.FAILED, List.of(), List.of(), 0, Objects.requireNonNull(reason, "reason"));
    }

    /** Returns the result of an operation that may have taken effect, or may still do so, as after a timeout. */
    public static Result unknown(String reason) {
        return new Result(Outcome.UNKNOWN, List.of(), List.of(), 0, Objects.requireNonNull(reason, "reason"));
    }

    /**
     * Returns this result with the id of the client's session, for a client that opens a new one after an expiry.
     * Without it, a session lasts as long as the process that performs the operations.
     */
    public Result inSession(long id) {
        return new Result(outcome, values, numbers, id, reason);
    }
}
