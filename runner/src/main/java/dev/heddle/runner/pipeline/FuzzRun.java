package dev.heddle.runner.pipeline;

import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.Shard;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.obligation.ScenarioFacts;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.SearchPage;
import dev.heddle.runner.result.SearchSetup;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.ScenarioSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
    public record Plan(SearchOptions options, Minimization.@Nullable Terms minimizing, Distribution distribution,
            AcceptedFailures accepted, boolean failsOnWarnings, ScenarioFacts scenario) {
        private SearchEvidence evidenceOf(Tally tally, Optional<String> lost) {
            Shard shard = distribution.shard();
            SearchEvidence.Completeness share = new SearchEvidence.Completeness(shard.number(), shard.of(), lost);
            return new SearchEvidence(scenario, tally, share);
        }
    }

    /**
     * Runs the search and the later stages, and saves the summary page.
     *
     * @param found receives each failure before it is minimized, and again if it fails verification
     */
    public SearchSummary run(Consumer<FailureSummary> found) {
        double secondsBefore = Launch.secondsSinceStart();
        target.source().remark().ifPresent(context.listener()::note);
        SearchSetup.Accepted accepted =
                new SearchSetup.Accepted(plan.accepted.signatures(target.header().target()), plan.accepted.growing());
        ScenarioSearch searcher = new ScenarioSearch(context, target, files, plan.distribution, plan.failsOnWarnings);
        ScenarioSearch.Result search =
                searcher.run(plan.options, accepted::accepts, tally -> plan.evidenceOf(tally, Optional.empty()));
        List<ScenarioFailure> failures = new ArrayList<>();
        search.failures().forEach(saved -> failures.add(new ScenarioFailure(this, saved, failures)));
        failures.forEach(failure -> found.accept(failure.summary()));
        Pipeline pipeline = new Pipeline(context.control()::stopRequested, context.listener()::note);
        failures.forEach(pipeline::run);
        List<ScenarioWarning> warnings = new ArrayList<>();
        search.warnings().forEach(saved -> warnings.add(new ScenarioWarning(this, saved, warnings.size())));
        ScenarioWarning.worthExplaining(warnings).forEach(pipeline::run);
        failures.stream().filter(ScenarioFailure::failedVerification).map(ScenarioFailure::summary).forEach(found);
        boolean mayPass = failures.isEmpty() && !context.control().stopRequested();
        Optional<String> lost = mayPass ? plan.distribution.lostExecutions() : Optional.empty();
        SearchEvidence evidence = plan.evidenceOf(search.tally(), lost);
        SearchSummary summary = new SearchSummary(SearchSetup.of(plan.options, target.target(), accepted), evidence,
                failures.stream().map(ScenarioFailure::summary).toList(),
                warnings.stream().map(ScenarioWarning::summary).toList(),
                new SearchSummary.Coverage(secondsBefore + search.nanosToFailure() / 1e9, search.code().summary(),
                        search.code().remarks(), Optional.empty()));
        return new SearchPage(summary, search.code(), context.control().stopRequested()).saveIn(files);
    }
}
