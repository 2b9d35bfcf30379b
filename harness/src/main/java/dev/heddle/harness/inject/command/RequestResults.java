package dev.heddle.harness.inject.command;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.World;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The best result that each {@linkplain RequestKinds kind} of request has had.
 *
 * @param commands the results for the kinds in the workload's catalog
 * @param calls the results for the calls of sessions, whose kinds are known only once they have been made
 */
public record RequestResults(SortedMap<String, Best> commands, SortedMap<String, Best> calls) {
    public static final RequestResults NONE = new RequestResults(new TreeMap<>(), new TreeMap<>());
    static final BinaryOperator<Best> BETTER =
            BinaryOperator.maxBy(
                    Comparator.comparing(Best::outcome).thenComparing(Best::reply).thenComparingInt(Best::status));

    /** The results of a request. A later one says more about its kind, and replaces an earlier one. */
    public enum RequestOutcome {
        /** A listed request lacked a value from an earlier reply. */
        NOT_SENT,
        SENT,
        /** The reply was an error that a fault may have caused. */
        FAILED_AFTER_FAULT,
        /** A handler accepted the request. That is a success only unless this kind turns out to have replies. */
        HANDLED,
        FAILED,
        /** A session expected this rejection. It does not cover a request that is rejected unexpectedly. */
        REJECTED_AS_EXPECTED,
        REJECTED,
        SUCCEEDED;

        public boolean isSuccess() {
            return this == HANDLED || this == REJECTED_AS_EXPECTED || this == SUCCEEDED;
        }
    }

    /** @param reply the beginning of an unsuccessful reply, or an empty string */
    public record Best(RequestOutcome outcome, String reply, int status) {
        public Best(RequestOutcome outcome, String reply) {
            this(outcome, reply, Reply.NO_STATUS);
        }
    }

    /** Returns the results of the execution that has just ended. */
    public static RequestResults of(World world, RequestCatalog catalog) {
        SentRequests sent = new SentRequests(world, catalog);
        return new RequestResults(sent.commands(), generalized(sent.calls()));
    }

    /** Returns the result of one request that is not in the catalog. */
    public static RequestResults ofCall(String kind, Best result) {
        return new RequestResults(new TreeMap<>(), new TreeMap<>(Map.of(kind, result)));
    }

    /** Returns the results of both. The order of the operands does not matter. */
    public RequestResults plus(RequestResults other) {
        if (other.equals(this) || other.equals(NONE)) {
            return this;
        }
        return new RequestResults(merged(commands, other.commands), generalized(merged(calls, other.calls)));
    }

    /** Returns the results of commands and calls together. */
    public SortedMap<String, Best> byKind() {
        return merged(commands, calls);
    }

    public boolean hasSucceeded(String kind) {
        return Optional.ofNullable(byKind().get(kind)).filter(best -> best.outcome.isSuccess()).isPresent();
    }

    public boolean hasAnySucceeded() {
        return byKind().values().stream().anyMatch(best -> best.outcome.isSuccess());
    }

    private static SortedMap<String, Best> merged(SortedMap<String, Best> one, SortedMap<String, Best> other) {
        SortedMap<String, Best> sum = new TreeMap<>(one);
        other.forEach((kind, best) -> sum.merge(kind, best, BETTER));
        return sum;
    }

    private static SortedMap<String, Best> generalized(SortedMap<String, Best> results) {
        SortedMap<String, Best> sum = new TreeMap<>();
        RequestKinds.generalize(results.keySet(), RequestKinds.MAX_ALTERNATIVES)
                .forEach((kind, general) -> sum.merge(general, results.get(kind), BETTER));
        return sum;
    }
}
