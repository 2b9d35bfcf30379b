package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of a search, as obligations read them. */
record Observed(Tally tally) {
    /** The beginning of a reason that applies to all executions. */
    static final String NOTHING = "the search checked nothing: ";

    /** The random executions after which a default search stops waiting, for example for a request that is wrong. */
    private static final int MAX_AWAITING_EXECUTIONS = 30;

    /** Returns true if there have been too few random executions to rely on their proportions. */
    boolean mayChange() {
        return executions() < MAX_AWAITING_EXECUTIONS;
    }

    long executions() {
        return tally.executions();
    }

    /** Returns the number of random executions with a remark. */
    long count(Remark remark) {
        return tally.statistics().count(remark);
    }

    long count(ExecutionEnd end) {
        return tally.statistics().count(end);
    }

    /** Returns true if any execution had a remark, including the sweep's. */
    boolean has(Remark remark) {
        return tally.statistics().coverage().remarks().contains(remark);
    }

    List<String> texts(Remark.Topic topic) {
        return tally.statistics().texts(topic);
    }

    /** Returns the text of a remark about a subject. */
    Optional<String> text(Remark.Topic topic, String subject) {
        return tally.statistics().coverage().remarks().stream()
                .filter(remark -> remark.topic() == topic && remark.subject().equals(subject)).map(Remark::text)
                .sorted().findFirst();
    }

    Ledger ledger() {
        return tally.ledger();
    }

    /** Returns the entries of the batches of comparisons that a default search waits for. */
    List<LedgerEntry> awaitedBatches() {
        return ledger().required(Claim.ComparisonBatch.class).map(ledger()::entry).toList();
    }

    /** Returns one remark for each process that has failed to start. */
    List<Remark> failedStarts() {
        return tally.statistics().remarks().keySet().stream().filter(one -> one.topic() == Remark.Topic.NOT_UP)
                .toList();
    }

    RequestResults requests() {
        return tally.statistics().coverage().requests();
    }

    /** Returns the kinds of request that have succeeded, but not in a survey. Empty if there were no surveys. */
    Stream<String> unsurveyedRequests() {
        List<String> surveyed =
                Stream.concat(subjects(Claim.Served.class), subjects(Claim.ServedInOrder.class)).toList();
        if (surveyed.isEmpty() && ledger().claims(Claim.CallFails.class).findAny().isEmpty()) {
            return Stream.empty();
        }
        return requests().byKind().keySet().stream().filter(requests()::hasSucceeded)
                .filter(kind -> surveyed.stream().noneMatch(other -> RequestKinds.covers(kind, other)));
    }

    /** Returns the kinds of listed request that have succeeded in their serial runs, but not in the sweep's survey. */
    Stream<String> onlyComparedRequests() {
        if (!ledger().isDecided(new Claim.CallsListed())) {
            return Stream.empty();
        }
        return subjects(Claim.ServedInOrder.class).filter(kind -> subjects(Claim.Served.class)
                .noneMatch(other -> RequestKinds.covers(kind, other) || RequestKinds.covers(other, kind)));
    }

    private Stream<String> subjects(Class<? extends Claim> type) {
        return ledger().claims(type).map(Claim::subject);
    }

    boolean isAtLeastHalf(long some) {
        return some > 0 && 2 * some >= executions();
    }

    /** Returns a phrase such as {@code 3 of 5 executions}. */
    String share(long some) {
        return Quantity.of(some) + " of " + Quantity.of(executions(), "execution");
    }

    /** Returns a sentence about something that has made some or all executions useless. */
    String inSome(long some, String clause) {
        return some == executions() ? NOTHING + clause : "in " + share(some) + ", " + clause;
    }
}
