package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FactSource.SourceKind;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.CallRecord;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The rules for the outcomes of a request with a fault that no correct service has. Each method returns the end of a
 * sentence about such an outcome. All runs must have had the time to heal.
 *
 * @param done the run of the request without the fault
 * @param undone the run without the request
 */
record LostEffect(Transcript trial, Transcript done, Transcript undone, Masks masks) {

    /**
     * Describes a request that has got its usual success, although it has stored nothing, or lacks a part that clients
     * can read. Other parts may be written with best effort, as statistics and notifications are.
     *
     * @param difference the difference between the trial and the run without the fault
     * @param hasAllReads false if the runs have left out a read, which may show an effect in memory
     */
    Optional<String> ofSuccess(OutcomeDiff difference, boolean hasAllReads) {
        if (!hasUsualSuccess()) {
            return Optional.empty();
        }
        boolean lacksData = difference.sources().stream().anyMatch(source -> source.kind().isStored());
        // A service without a store has its whole effect in calls, in files or in memory.
        Predicate<FactSource> isEffect =
                source -> lacksData ? source.kind().isLasting() : source.kind() != SourceKind.PRIVATE_STATE;
        boolean seesEffect = lacksData || hasAllReads;
        if (seesEffect && !difference.only(isEffect).isEmpty() && between(trial, undone, isEffect).isEmpty()) {
            return Optional.of(lacksData ? "but nothing is stored" : "but has no effect");
        }
        boolean isSeen = difference.sources().stream().anyMatch(LostEffect::isShown);
        return lacksData && isSeen && isPartOf(trial, done)
                ? Optional.of("but a part of its effect is never stored")
                : Optional.empty();
    }

    /** A reply such as 202, or {@code {"saved": false}}, may tell the client what has happened. */
    private boolean hasUsualSuccess() {
        Exchange actual = trial.compared().get(0);
        Exchange usual = done.compared().get(0);
        Function<Exchange, Observation> reply = sent -> done.last().outcome().withOnly(sent.details().replyFacts());
        return actual.fate() == Exchange.Fate.ACKNOWLEDGED && actual.repliesLike(usual)
                && masks.difference(reply.apply(actual), reply.apply(usual)).isEmpty();
    }

    /**
     * Describes the damage that a second request shows, if that has got the same answer as without the fault.
     *
     * @param resent the trial, followed by that request
     * @param twice both requests without the fault
     */
    Optional<String> ofSecondRequest(Transcript resent, Transcript twice) {
        Exchange second = resent.compared().get(1);
        if (!second.repliesLike(twice.compared().get(1))) {
            return Optional.empty();
        }
        if (second.fate() == Exchange.Fate.ACKNOWLEDGED && repeatsDamage(resent, twice)) {
            return Optional.of("and the next such request succeeds without a fault, but is never completed either");
        }
        if (!trial.compared().get(0).succeeded() && leavesHole(resent, twice)) {
            return Optional.of("and it stays half done for good, even after a retry that " + second.result());
        }
        return Optional.empty();
    }

    /** Returns true if the second request lacks what the first one does, as it does if a worker has died. */
    private boolean repeatsDamage(Transcript resent, Transcript twice) {
        OutcomeDiff ofOne = lasting(trial, done);
        OutcomeDiff ofTwo = lasting(resent, twice);
        return hasMoreOfAny(ofTwo.missing(), ofOne.missing()) || hasMoreOfAny(ofTwo.extra(), ofOne.extra());
    }

    private static boolean hasMoreOfAny(List<Fact> later, List<Fact> earlier) {
        return earlier.stream()
                .anyMatch(fact -> Collections.frequency(later, fact) > Collections.frequency(earlier, fact));
    }

    /**
     * Returns true if clients can read one part of the failed request, and that another part is missing even after the
     * retry, although one transaction could have stored both. No client depends on an audit log that nothing shows,
     * and a client may send the rest of a partial import by itself. A missing call is no such part: it may be a
     * notification that is sent at most once, or is queued with best effort.
     */
    private boolean leavesHole(Transcript resent, Transcript twice) {
        Predicate<FactSource> isRead = source -> isRead(source, twice);
        List<FactSource> begun = between(trial, undone, isRead).sources().stream().map(FactSource::whole).toList();
        if (begun.isEmpty() || !usesOnlyOneStore() || !isPartOf(resent, twice)) {
            return false;
        }
        Predicate<FactSource> isRest = isRead.and(source -> !begun.contains(source.whole()));
        boolean lacksRest = !Collections.disjoint(
                between(resent, done, isRest).missing(), between(resent, twice, isRest).missing());
        return lacksRest && !masks.difference(shownBy(resent, twice), shownBy(twice, resent)).isEmpty();
    }

    /** Returns true if the request calls one store and no partner, so that one transaction could hold its writes. */
    private boolean usesOnlyOneStore() {
        long peers = done.compared().get(0).details().calls().stream().filter(CallRecord::isOfRequest)
                .map(call -> call.id().route().peer()).distinct().count();
        return peers <= 1 && between(done, undone, source -> source.kind() == SourceKind.CALL).isEmpty();
    }

    /** Returns the reads, the selected state, and the replies to the probes that another run has sent too. */
    private static Observation shownBy(Transcript run, Transcript other) {
        return run.last().outcome().only(LostEffect::isShown).plus(ComparedRun.probeReplies(run, other));
    }

    private static boolean isShown(FactSource source) {
        return source.kind().isReply() || source.kind() == SourceKind.SELECTED_STATE;
    }

    /** Returns true for events, from which a service computes its state, and for a table that a read queries. */
    private static boolean isRead(FactSource source, Transcript run) {
        return source.kind() == SourceKind.EVENT || (source.kind() == SourceKind.ROW && run.last().reads().stream()
                .flatMap(read -> read.details().calls().stream())
                .anyMatch(call -> call.isOfRequest() && call.namesTable(source.name())));
    }

    /** Returns true if a run has no value of its own, such as a status or a compensation that records the failure. */
    private boolean isPartOf(Transcript run, Transcript whole) {
        OutcomeDiff fromWhole = lasting(run, whole);
        OutcomeDiff fromNothing = lasting(run, undone);
        return areDisjoint(fromWhole.extraValues(), fromNothing.extraValues())
                && areDisjoint(fromWhole.missingValues(), fromNothing.missingValues());
    }

    private static boolean areDisjoint(Map<FieldPath, List<String>> some, Map<FieldPath, List<String>> others) {
        return some.entrySet().stream()
                .allMatch(field -> Collections.disjoint(field.getValue(),
                        others.getOrDefault(field.getKey(), List.of())));
    }

    private OutcomeDiff lasting(Transcript run, Transcript other) {
        return between(run, other, source -> source.kind().isLasting());
    }

    private OutcomeDiff between(Transcript run, Transcript other, Predicate<FactSource> compared) {
        return masks.difference(run.last().outcome().only(compared), other.last().outcome().only(compared));
    }
}
