package dev.heddle.harness.inject.command;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.WireExchange;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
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
    private static final Best SUCCESS = new Best(RequestOutcome.SUCCEEDED, "");
    private static final int MAX_REPLY_LENGTH = 120;
    private static final BinaryOperator<Best> BETTER =
            BinaryOperator.maxBy(Comparator.comparing(Best::outcome).thenComparing(Best::reply));

    /** The results of a request. A later one says more about its kind, and replaces an earlier one. */
    public enum RequestOutcome {
        SENT,
        /** The reply was an error that a fault may have caused. */
        FAILED_AFTER_FAULT,
        /** A handler accepted the request. That is a success only unless this kind turns out to have replies. */
        HANDLED,
        FAILED,
        REJECTED,
        SUCCEEDED;

        public boolean isSuccess() {
            return this == HANDLED || this == SUCCEEDED;
        }
    }

    /** @param reply the beginning of an unsuccessful reply, or an empty string */
    public record Best(RequestOutcome outcome, String reply) {}

    /** Returns the results of an execution. Probes and queries do not count, because they are Heddle's own. */
    public static RequestResults of(World world, RequestCatalog catalog) {
        RequestResults results = new RequestResults(new TreeMap<>(), new TreeMap<>());
        Map<Integer, List<Reply>> replies = new HashMap<>();
        for (ClientEvent event : world.clients()) {
            if (event instanceof ClientEvent.Replied replied) {
                replies.computeIfAbsent(event.operation(), first -> new ArrayList<>()).add(replied.reply());
            }
        }
        Judge judge = new Judge(catalog, world.port(), replies,
                world.faultFree() ? RequestOutcome.FAILED : RequestOutcome.FAILED_AFTER_FAULT);
        for (ClientEvent event : world.clients()) {
            if (event.begins(ClientEvent.Role.CALL)) {
                String kind = RequestKinds.of(Secrets.mask(event.text()));
                results.calls.merge(kind, judge.resultOf(event.operation(), kind), BETTER);
            } else if (event.begins(ClientEvent.Role.COMMAND) && !event.client().equals(Workload.PROBER)) {
                catalog.kindOf(event.text())
                        .ifPresent(
                                kind -> results.commands.merge(kind, judge.resultOf(event.operation(), kind), BETTER));
            }
        }
        for (WireExchange exchange : world.port().exchanges()) {
            String kind = RequestKinds.of(Secrets.mask(exchange.request()));
            Best result = exchange.reply().map(reply -> judge.resultOf(reply, kind))
                    .orElse(new Best(RequestOutcome.SENT, ""));
            results.calls.merge(kind, result, BETTER);
        }
        return new RequestResults(results.commands, generalized(results.calls));
    }

    private record Judge(RequestCatalog catalog, Port port, Map<Integer, List<Reply>> replies, RequestOutcome ofError) {
        Best resultOf(int operation, String kind) {
            if (port.gotExpectedStatus(operation)) {
                return SUCCESS;
            }
            boolean handled = port.wasHandled(operation) && !catalog.asked().contains(kind);
            Best best = new Best(handled ? RequestOutcome.HANDLED : RequestOutcome.SENT, "");
            for (Reply reply : replies.getOrDefault(operation, List.of())) {
                best = BETTER.apply(best, resultOf(reply, kind));
            }
            return best;
        }

        Best resultOf(Reply reply, String kind) {
            if (catalog.isSuccess(kind, reply)) {
                return SUCCESS;
            }
            return new Best(reply.error() ? ofError : RequestOutcome.REJECTED,
                    Excerpt.of(Secrets.mask(reply.text()), MAX_REPLY_LENGTH));
        }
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
