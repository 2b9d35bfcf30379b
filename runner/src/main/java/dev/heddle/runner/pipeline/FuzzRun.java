package dev.heddle.runner.pipeline;

import dev.heddle.harness.search.SearchOptions;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.ScenarioSearch;
import dev.heddle.runner.verdict.SearchEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A scenario run: its search, and then the {@link Pipeline} for its failures.
 *
 * @param plan the search and minimization options
 */
public record FuzzRun(RunContext context, ResolvedTarget target, RunFiles files, Plan plan) {
    /**
     * The options of a run.
     *
     * @param minimizing the limits for minimizing each failure, or null to keep failures as they are
     * @param distribution divides the search among processes
     * @param accepted the failures that are only counted
     */
    public record Plan(SearchOptions options, Minimization.Terms minimizing, Distribution distribution,
            AcceptedFailures accepted) {
        /** Returns the scenario's signatures from the accepted failures file. */
        public Set<String> listed() {
            return accepted.signatures(options.header().target());
        }

        public boolean accepts(String signature) {
            return accepted.growing() || listed().contains(signature);
        }
    }

    /**
     * @param verified receives each failure before it is minimized. An expensive failure has not been verified by then,
     *     and is passed again if its verification fails.
     */
    public FuzzResult run(Consumer<ScenarioFailure> verified) {
        target.source().remark().ifPresent(context.listener()::note);
        ScenarioSearch.Result search = new ScenarioSearch(context, target, files, plan.distribution)
                .run(plan.options, plan::accepts);
        List<ScenarioFailure> failures = new ArrayList<>();
        search.failures().forEach(saved -> failures.add(new ScenarioFailure(this, saved, failures)));
        new Pipeline(context.control()::stopRequested, context.listener()::note).run(failures, verified);
        failures.stream().filter(ScenarioFailure::failedDeferredVerification).forEach(verified);
        boolean mayPass = failures.isEmpty() && !context.control().stopRequested();
        SearchEvidence.Completeness completeness = new SearchEvidence.Completeness(
                plan.distribution.isShard(), mayPass ? plan.distribution.lostExecutions() : Optional.empty());
        return new FuzzResult(plan, search, failures, new SearchEvidence(
                target.target(), target.target().invariants(target.invariants()), search.tally(), completeness));
    }
}
