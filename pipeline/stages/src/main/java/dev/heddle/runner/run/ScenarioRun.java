package dev.heddle.runner.run;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.pipeline.FuzzRun;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.search.Checkpointer;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.Joining;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A run of one scenario: its regression schedules, and then its search. */
final class ScenarioRun {
    private final RunRequest request;
    private final RunTask.Fuzz task;
    private final RunHost host;
    private final RunObserver observer;
    private final SettingValues values;
    private final SearchSettings settings;
    private final Header header;
    private final RunFiles files;
    private final Checkpointer checkpointer;

    ScenarioRun(RunRequest request, RunTask.Fuzz task, RunHost host, RunObserver observer) {
        this.request = request;
        this.task = task;
        this.host = host;
        this.observer = observer;
        values = request.settings();
        settings = new SearchSettings(values);
        header = settings.header(task.subject().target(), values.seed(), task.subject().options());
        files = task.directory() == RunTask.Directory.NEW
                ? RunFiles.below(request.out().toString(), header, this::note)
                : RunFiles.in(request.out(), header, this::note);
        checkpointer = newCheckpointer();
    }

    RunResult run() {
        ScenarioName scenario = ScenarioName.parse(header.target());
        ScheduleCases schedules = new ScheduleCases(request, host, observer);
        if (values.has(Settings.SCHEDULE)) {
            TestCase only = schedules.replayOnly(scenario, values.get(Settings.SCHEDULE));
            return RunResult.ofCases(Shard.WHOLE, List.of(only), Optional.empty());
        }
        requireWholeSearchForAccepting();
        try (checkpointer) {
            checkpointer.prepare();
            return replayAndSearch(scenario, schedules);
        }
    }

    private RunResult replayAndSearch(ScenarioName scenario, ScheduleCases schedules) {
        deleteEarlierSummaries();
        if (isMergedLater()) {
            // If every shard of this scenario ended early without a result, merge would not know of the scenario.
            save(RunResult.ofError(Status.INCONCLUSIVE,
                    "shard " + values.shard() + " of " + header.target() + " did not finish"));
        }

        boolean replays = task.regressions() == RunTask.Regressions.REPLAY;
        List<TestCase> cases = new ArrayList<>(replays ? schedules.replayRegressions(scenario) : List.of());
        observer.caseStarted(settings.caseName());
        long startNanos = WallClock.nanos();
        Optional<SearchSummary> search = isSearchNeeded(cases) ? Optional.of(search()) : Optional.empty();
        CaseResult judged = search.map(this::resultOf).orElse(CaseResult.skipped(
                "the search was skipped, because a regression schedule fails; fix that first, or set keepGoing",
                List.of()));
        double seconds = (WallClock.nanos() - startNanos) / 1e9;
        String name = search.map(ended -> settings.caseName(ended.tally().finished())).orElse(settings.caseName());
        TestCase searchCase = new TestCase(name, Optional.empty(), seconds, judged);
        observer.caseEnded(searchCase);
        cases.add(searchCase);
        if (replays) {
            Waivers waivers = search.map(ended -> ended.evidence().scenario().search().waivers()).orElse(Waivers.NONE);
            cases.addAll(schedules.reportOrphans(scenario, waivers));
        }

        RunResult result = RunResult.ofCases(values.shard(), cases, search);
        if (isMergedLater() && !result.isInterrupted()) {
            save(result).ifPresent(file -> observer.saved("the result of shard " + values.shard() + " is in " + file
                    + "; when all shards have finished, run 'merge' with their directories"));
        }
        return result;
    }

    /** Rejects a list of accepted failures from a process that sees only some of them. */
    private void requireWholeSearchForAccepting() {
        boolean divided = isMergedLater() || task.peers().isPresent();
        if (divided && values.get(Settings.WRITE_ACCEPTED)) {
            String option = task.peers().isPresent() ? "--join" : values.spelling(Settings.SHARD);
            throw new UsageException(
                    option + " and " + values.spelling(Settings.WRITE_ACCEPTED) + " cannot be combined; remove one");
        }
    }

    /** Keeps the schedules, because a search with another seed may not find them again. */
    private void deleteEarlierSummaries() {
        if (task.directory() == RunTask.Directory.NEW) {
            files.deleteFromEarlierRuns(RunSummary.JSON);
        } else if (task.directory() == RunTask.Directory.REUSED) {
            RunFiles.deleteEarlier(request.out(), name -> name.endsWith(".html") || name.endsWith(".log"));
        }
    }

    /** Returns false if the run has failed already, as a search would most likely find the same bug again. */
    private boolean isSearchNeeded(List<TestCase> regressions) {
        if (values.get(Settings.KEEP_GOING) || values.get(Settings.WRITE_ACCEPTED)) {
            return true;
        }
        // Only a search can tell whether the bug of a stale schedule is still there.
        return regressions.stream().map(one -> one.result().status())
                .allMatch(status -> !status.failsBuild() || status == Status.INCONCLUSIVE);
    }

    private SearchSummary search() {
        if (task.peers().isEmpty()) {
            SearchSummary own = search(Distribution.NONE);
            return isMergedLater() ? own.sharing(SharedSettings.of(request, task.subject()).values()) : own;
        }
        RunTask.Peers peers = task.peers().get();
        SearchPlan shared = SharedSettings.of(request, task.subject());
        try (Joining.SharedSearch joined = JoinJar.load().join(peers.hosts(), peers.address(), shared, this::note)) {
            return search(joined);
        }
    }

    private SearchSummary search(Distribution distribution) {
        return host.withTarget(header.target(), header, opened -> {
            ResolvedTarget target = settings.complete(opened);
            FuzzRun.Plan plan = settings.plan(target, distribution);
            observer.searchStarted(target);
            SearchSummary search = new FuzzRun(host.context(), target, files, plan).run(checkpointer, observer::found);
            OutdatedEntries.of(search, plan.accepted()).forEach(this::note);
            if (plan.accepted().growing()) {
                // All tests of a build must lock the same directory.
                Path locked = task.directory() != RunTask.Directory.REUSED ? request.out()
                        : Objects.requireNonNull(request.out().getParent());
                observer.saved(plan.accepted().update(search.verdicts(), locked));
            }
            return search;
        });
    }

    private Checkpointer newCheckpointer() {
        Checkpointer.Mode mode = switch (task.directory()) {
            case NEW -> Checkpointer.Mode.IF_LONG;
            case RESUMED -> Checkpointer.Mode.RESUME;
            case REUSED -> Checkpointer.Mode.OFF;
        };
        return new Checkpointer(mode, files, () -> SharedSettings.ofResumed(request, task), this::note);
    }

    private CaseResult resultOf(SearchSummary search) {
        SearchCase ended =
                new SearchCase(search, values.get(Settings.REGRESSIONS), values.get(Settings.KEEP), observer);
        if (host.context().control().stopRequested()) {
            return ended.interrupted();
        }
        CaseResult result = ended.result();
        return search.failures().isEmpty() ? result.with(settings.cutShort(search.tally()).stream().toList()) : result;
    }

    /** Returns false within a test, whose framework reports the verdict. Several tests may search one scenario. */
    private boolean isMergedLater() {
        return values.has(Settings.SHARD) && task.directory() != RunTask.Directory.REUSED;
    }

    private Optional<Path> save(RunResult result) {
        return Optional.ofNullable(
                files.saveRelative(values.shard().fileName(), directory -> ResultFile.json(result, directory)));
    }

    private void note(String message) {
        host.context().listener().note(message);
    }
}
