package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lines that show why a search passes, or why it is inconclusive. */
public record EvidenceLines(SearchEvidence evidence) {
    private static final int MAX_NAMED = 4;
    private static final int MAX_REASONS_PER_TYPE = 3;

    /** Returns the evidence for the met obligations, and names the waived and deferred ones. */
    public List<String> ofPass() {
        List<Assessment> all = evidence.assessments();
        List<String> clauses = new ArrayList<>();
        subjects(all, ObligationType.STARTED).ifPresent(names -> clauses.add(names + " came up"));
        subjects(all, ObligationType.SESSIONS).ifPresent(names -> clauses.add(names + " completed sessions"));
        subjects(all, ObligationType.SERVED).ifPresent(names -> clauses.add(names + " succeeded"));
        Observed observed = new Observed(evidence.tally());
        List<String> violated = observed.texts(Remark.Topic.VIOLATED);
        subjects(all.stream().filter(one -> !violated.contains(one.subject())).toList(), ObligationType.DECIDED)
                .ifPresent(names -> clauses.add(names + " held"));
        list(violated.stream()).ifPresent(names -> clauses.add(names + " did not always hold"));
        comparisons(observed).ifPresent(clauses::add);
        List<Assessment> calls = ofType(all, ObligationType.SWEPT).toList();
        if (!calls.isEmpty()) {
            long swept = calls.stream().filter(call -> call.state() == Assessment.State.MET).count();
            clauses.add(swept + " of " + Quantity.of(calls.size(), "call") + " from requests got a fault");
        }

        load(observed).ifPresent(clauses::add);
        List<String> lines = new ArrayList<>();
        if (!clauses.isEmpty()) {
            lines.add("evidence: " + String.join("; ", clauses));
        }
        leniencies(observed.ledger(), MAX_NAMED).forEach(clause -> lines.add("lenient: " + clause));
        list(observed.unsurveyedRequests()).ifPresent(kinds -> lines
                .add("not swept: any calls of " + kinds + ", which succeeded only in random executions"));
        list(observed.onlyComparedRequests()).ifPresent(kinds -> lines.add("not swept: second faults, lasting slowness"
                + " and files for " + kinds + ", which the sweep did not get to succeed at one request a second"));
        boolean trialsWaived =
                all.stream().anyMatch(one -> one.type().needsTrials() && one.state() == Assessment.State.WAIVED);
        String implied = trialsWaived ? " (setting executions or trials also waives the planned trials)" : "";
        names(all, Assessment.State.WAIVED).ifPresent(names -> lines.add("waived: " + names + implied));
        names(all, Assessment.State.DEFERRED)
                .ifPresent(names -> lines.add("left to the other shards, which 'merge' checks: " + names));
        return lines;
    }

    /** Returns a clause for each rule by which comparisons were lenient, with its count and its first subjects. */
    public static List<String> leniencies(Ledger ledger, int maxNamed) {
        List<String> clauses = new ArrayList<>();
        ledger.lenienciesByRule().forEach(
                (rule, subjects) -> clauses
                        .add(rule.words(subjects.size()) + ": " + Excerpt.ofList(subjects, maxNamed)));
        return clauses;
    }

    private static Optional<String> load(Observed observed) {
        String faults = list(TriedUnderLoad.decided(observed))
                .map(trials -> ", also after faults (" + trials + ")").orElse(", but no lasting fault was tried");
        String rate = observed.ledger().entry(new Claim.LoadWithoutFaults()).details();
        return rate.isEmpty() ? Optional.empty() : Optional.of("the system served " + rate + faults);
    }

    private static Optional<String> comparisons(Observed observed) {
        List<Claim> met = Compared.required(observed.ledger()).filter(observed.ledger()::isDecided).toList();
        if (met.isEmpty()) {
            return Optional.empty();
        }
        long pairs = met.stream().filter(Claim.Overlapped.class::isInstance).count();
        List<String> parts = new ArrayList<>();
        if (pairs > 0) {
            parts.add(Quantity.of(pairs, "pair") + " of overlapping requests");
        }
        if (pairs < met.size()) {
            parts.add(Quantity.of(met.size() - pairs, "restart"));
        }
        return Optional.of(String.join(" and ", parts) + (met.size() == 1 ? " was" : " were")
                + " compared with serial runs");
    }

    /** Returns a sentence for each unmet obligation, and one that says how to waive them. */
    public List<String> ofInconclusive() {
        List<Assessment> unmet = evidence.unmet();
        List<String> lines = new ArrayList<>();
        if (unmet.stream().noneMatch(one -> one.type().isPrecondition())) {
            // The reasons below do not name all of them.
            evidence.refusals(MAX_REASONS_PER_TYPE + 1).ifPresent(lines::add);
        }
        for (ObligationType type : unmet.stream().map(Assessment::type).distinct().toList()) {
            List<String> reasons = unmet.stream().filter(one -> one.type() == type).map(Assessment::reason).toList();
            reasons.stream().limit(MAX_REASONS_PER_TYPE).forEach(lines::add);
            if (reasons.size() > MAX_REASONS_PER_TYPE) {
                lines.add("and " + (reasons.size() - MAX_REASONS_PER_TYPE) + " more of the type '" + type.id() + "'");
            }
        }
        // A search that has not run, or whose system has not started, needs a fix and no waiver.
        if (unmet.stream().anyMatch(one -> !one.type().isPrecondition())) {
            lines.add(Waivers.advice(waivers(unmet)));
        }
        return lines;
    }

    /** Returns the sentence for the {@linkplain Remark.Topic#OUTDATED reasons} why stored results cannot pass. */
    public static String ofOutdated(List<String> reasons) {
        return "these results lack evidence that a pass needs, because an earlier release of Heddle "
                + Excerpt.ofList(reasons, MAX_NAMED);
    }

    private static Stream<Assessment> ofType(List<Assessment> all, ObligationType type) {
        return all.stream().filter(one -> one.type() == type && !one.subject().isEmpty());
    }

    private static Optional<String> subjects(List<Assessment> all, ObligationType type) {
        return list(ofType(all, type).filter(one -> one.state() == Assessment.State.MET).map(Assessment::subject));
    }

    private static Optional<String> names(List<Assessment> all, Assessment.State state) {
        return list(waivers(all.stream().filter(one -> one.state() == state).toList()).stream());
    }

    /** Returns names that cover the obligations. Calls go by their type, as the time decides which of them are left. */
    private static List<String> waivers(List<Assessment> some) {
        return some.stream().map(one -> isOutOfTime(one) ? one.type().id() : one.name()).distinct().toList();
    }

    private static boolean isOutOfTime(Assessment one) {
        return one.type().needsTrials() && one.state() != Assessment.State.REFUTED;
    }

    private static Optional<String> list(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(Excerpt.ofList(all, MAX_NAMED));
    }
}
