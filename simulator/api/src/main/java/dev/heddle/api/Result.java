package dev.heddle.api;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * The result of an {@link Operation}.
 *
 * @param values the values that a successful read or dequeue has returned
 * @param reason the reason why the operation has not succeeded, or an empty string
 */
public record Result(Outcome outcome, List<Integer> values, String reason) {
    /** The three outcomes, which are Jepsen's {@code :ok}, {@code :fail} and {@code :info}. */
    public enum Outcome {
        OK, FAILED, UNKNOWN
    }

    public Result {
        values = List.copyOf(values);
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
        return new Result(Outcome.OK, List.copyOf(values), "");
    }

    /**
     * Returns the result of an operation that has had no effect, <b>and never will</b>. Examples are a follower's
     * refusal, and a compare-and-set that has found another value. If in doubt, the outcome is {@link #unknown}.
     */
    public static Result failed(String reason) {
        return new Result(Outcome.FAILED, List.of(), Objects.requireNonNull(reason, "reason"));
    }

    /** Returns the result of an operation that may have taken effect, or may still do so, as after a timeout. */
    public static Result unknown(String reason) {
        return new Result(Outcome.UNKNOWN, List.of(), Objects.requireNonNull(reason, "reason"));
    }
}
