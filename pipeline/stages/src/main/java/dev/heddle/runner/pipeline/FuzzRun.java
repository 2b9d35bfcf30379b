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
import dev.heddle.runner.result.ReachedCode;
import dev.heddle.runner.result.SearchPage;
import dev.heddle.runner.result.SearchSetup;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.Checkpointer;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.ScenarioSearch;
import dev.heddle.runner.search.SearchFiles;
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
    public SearchSummary run(Checkpointer checkpointer, Consumer<FailureSummary> found) {
        double secondsBefore = Launch.secondsSinceStart();
        target.source().remark().ifPresent(context.listener()::note);
        SearchSetup.Accepted accepted =
                new SearchSetup.Accepted(plan.accepted.signatures(target), plan.accepted.growing());
        SearchSetup setup = SearchSetup.of(plan.options, target.target(), accepted);
        SearchFiles schedules = new SearchFiles(files, plan.failsOnWarnings, plan.options.keepGoing());
        ScenarioSearch.Result search = new ScenarioSearch(context, target, schedules, plan.distribution)
                .reportingTo(soFar -> new Counterexamples(setup, soFar, secondsBefore, checkpointer).saveInterimPage())
                .run(plan.options, accepted::accepts, tally -> plan.evidenceOf(tally, Optional.empty()), checkpointer);

        Counterexamples counterexamples = new Counterexamples(setup, search, secondsBefore, checkpointer);
        counterexamples.process(found);
        boolean mayPass = search.failures().isEmpty() && !context.control().stopRequested();
        SearchSummary summary =
                counterexamples.summary(mayPass ? plan.distribution.lostExecutions() : Optional.empty());
        SearchPage.Stage stage =
                context.control().stopRequested() ? SearchPage.Stage.INTERRUPTED : SearchPage.Stage.ENDED;
        return new SearchPage(summary, search.code(), stage).saveIn(files);
    }

    /** The failures and warnings of a search, on their way through the later stages. */
    private final class Counterexamples {
        private final SearchSetup setup;
        private final ScenarioSearch.Result search;
        private final double secondsBefore;
        private final List<ScenarioFailure> failures = new ArrayList<>();
        private final List<ScenarioWarning> warnings = new ArrayList<>();

        /** @param secondsBefore the time from the start of the process to that of the search */
        Counterexamples(SearchSetup setup, ScenarioSearch.Result search, double secondsBefore,
                Checkpointer checkpointer) {
            this.setup = setup;
            this.search = search;
            this.secondsBefore = secondsBefore;
            search.failures()
                    .forEach(saved -> failures.add(new ScenarioFailure(FuzzRun.this, saved, failures, checkpointer)));
            search.warnings().forEach(saved -> warnings.add(new ScenarioWarning(FuzzRun.this, saved, warnings.size())));
        }

        /** Runs the stages for one failure of each row. Minimizing a failure may show that it explains later rows. */
        void process(Consumer<FailureSummary> found) {
            failures.stream().filter(this::standsForRow).map(ScenarioFailure::summary).forEach(found);
            Pipeline pipeline = new Pipeline(context.control()::stopRequested, context.listener()::note);
            for (ScenarioFailure failure : failures) {
                if (standsForRow(failure)) {
                    failure.awaitExplanation();
                    pipeline.run(failure);
                }
                if (plan.options.keepGoing()) {
                    saveInterimPage();
                }
            }
            ScenarioWarning.worthExplaining(warnings).forEach(pipeline::run);
            failures.stream().filter(ScenarioFailure::failedVerification).map(ScenarioFailure::summary).forEach(found);
        }

        private boolean standsForRow(ScenarioFailure failure) {
            return summary(Optional.empty()).distinctFailures().contains(failure.summary());
        }

        void saveInterimPage() {
            new SearchPage(summary(Optional.empty()), ReachedCode.NONE, SearchPage.Stage.RUNNING).saveIn(files);
        }

        SearchSummary summary(Optional<String> lost) {
            SearchSummary.Coverage coverage = new SearchSummary.Coverage(secondsBefore + search.nanosToFailure() / 1e9,
                    search.code().summary(), search.growth(), search.code().remarks(), Optional.empty());
            return new SearchSummary(setup, plan.evidenceOf(search.tally(), lost),
                    failures.stream().map(ScenarioFailure::summary).toList(),
                    warnings.stream().map(ScenarioWarning::summary).toList(), coverage);
        }
    }
}
