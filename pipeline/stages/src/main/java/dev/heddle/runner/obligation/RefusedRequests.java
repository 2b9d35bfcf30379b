package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The kinds of request that the application has always turned away, such as for lack of a token. */
record RefusedRequests(RequestResults results) {
    private static final int MAX_REPLIES = 3;
    private static final int MAX_NAMED = 6;

    /** Returns true if an obligation is that of a refused request. */
    boolean explain(Assessment assessment) {
        return assessment.type() == ObligationType.SERVED && replyTo(assessment.subject()).isPresent();
    }

    private Optional<String> replyTo(String kind) {
        return Optional.ofNullable(results.byKind().get(kind))
                .filter(best -> best.outcome() == RequestResults.RequestOutcome.REJECTED)
                .map(RequestResults.Best::reply);
    }

    /** Returns a sentence that groups some refused kinds by their replies. */
    String describe(List<String> kinds) {
        Map<String, List<String>> byReply = kinds.stream()
                .collect(Collectors.groupingBy(kind -> replyTo(kind).orElseThrow(), TreeMap::new, Collectors.toList()));
        String groups = byReply.entrySet().stream().limit(MAX_REPLIES)
                .map(group -> Excerpt.ofList(group.getValue(), MAX_NAMED) + " got " + group.getKey())
                .collect(Collectors.joining("; "));
        return "the application refused " + kinds.size() + " of "
                + Quantity.of(results.byKind().size(), "kind of request", "kinds of request") + ": " + groups
                + (byReply.size() > MAX_REPLIES ? "; …" : "") + "; correct the requests, so that they are checked";
    }
}
