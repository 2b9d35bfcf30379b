package dev.heddle.runner.search;

import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.ExecutionProfiler;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.SearchResult;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.result.ReachedCode;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.RunFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/** A scenario's search. It saves failures to disk and reports progress as it runs. */
public final class ScenarioSearch {
    private final RunContext context;
    private final ResolvedTarget target;
    private final RunFiles runFiles;
    private final CounterexampleFiles files;
    private final CounterexampleFiles warningFiles;
    private final boolean failsOnWarnings;
    private final Distribution distribution;
    private final Optional<CodeUnderTest> code;
    /** The time at which the first failure was noticed; empty if none was noticed while the search ran. */
    private OptionalLong nanosToFailure = OptionalLong.empty();
    private int branches;
    /** The number of executions that had started when the last new branch was reached. */
    private long lastGrowth;

    /**
     * The result of a search.
     *
     * @param tally the counts of all processes
     * @param nanosToFailure the time until the first failure, or until the end if there is none
     */
    public record Result(List<CounterexampleFiles.Saved> failures, List<CounterexampleFiles.Saved> warnings,
            Tally tally, long nanosToFailure, ReachedCode code) {}

    public ScenarioSearch(RunContext context, ResolvedTarget target, RunFiles files, Distribution distribution,
            boolean failsOnWarnings) {
        this.failsOnWarnings = failsOnWarnings;
        warningFiles = new CounterexampleFiles(files, "warning");
        this.context = context;
        this.target = target;
        runFiles = files;
        this.files = new CounterexampleFiles(files, "found");
        this.distribution = distribution;
        code = target.source().factory().code();
    }

    /**
     * @param accepted returns true if failures with a given signature should only be counted
     * @param evidence returns the evidence in a tally
     */
    public Result run(SearchOptions options, Predicate<String> accepted, Function<Tally, SearchEvidence> evidence) {
        Function<Tally, MissingEvidence> missing = evidence.andThen(SearchEvidence::missing);
        Search search = new Search(target::forWorker, options, distribution.queue(options)).accepting(accepted)
                .requiring(missing).continuingAfterFindingsWhile(tally -> evidence.apply(tally).mayFindMore())
                .requiringStartsOf(evidence.apply(Tally.NONE)::requiresStartOf)
                .profiledBy(new ExecutionProfiler(context.listener()::note));
        if (evidence.apply(Tally.NONE).restsOnComparisons()) {
            search.continuingAfterViolations();
        }
        context.control().onStop(search::stop);
        ProgressLine line =
                new ProgressLine(search.budget(), options.executions() / distribution.shard().of(), missing);
        SearchResult own = runOrSaveAndThrow(search, line);
        List<CounterexampleFiles.Saved> failures = save(own.failures());
        // Line coverage analysis takes a second, and says little if the search stopped at its first failure.
        ReachedCode reached = failures.isEmpty() || options.keepGoing() ? reached(own.tally()) : ReachedCode.NONE;
        Tally total = context.control().stopRequested() ? own.tally() : distribution.total(own.tally());
        search.failedStarts().stream().filter(start -> explainsResult(start, failures, evidence.apply(total)))
                .forEach(this::saveLog);
        if (failures.isEmpty() && hasUndecidedProperty(evidence.apply(total))) {
            search.firstUndecided().ifPresent(this::saveUndecided);
        }
        // Another process may have started this search earlier.
        long headStartNanos = Math.max(0, total.nanos() - own.tally().nanos());
        long ownNanos = nanosToFailure.orElse(own.tally().nanos());
        return new Result(failures, saveWarnings(own.failures()), total, headStartNanos + ownNanos, reached);
    }

    private static boolean explainsResult(
            StartFailure start, List<CounterexampleFiles.Saved> failures, SearchEvidence evidence) {
        if (failures.isEmpty()) {
            String obligation = ObligationType.STARTED.nameFor(start.process());
            return evidence.unmet().stream().anyMatch(unmet -> unmet.name().equals(obligation));
        }
        boolean hasError = failures.stream().anyMatch(one -> !(one.failing().outcome() instanceof Outcome.Violated));
        return hasError && start.effect() != StartFailure.Effect.COUNTS;
    }

    private static boolean hasUndecidedProperty(SearchEvidence evidence) {
        return evidence.unmet().stream().anyMatch(unmet -> unmet.type() == ObligationType.DECIDED);
    }

    private void saveUndecided(Schedule schedule) {
        Path file = runFiles.saveSchedule("undecided.schedule",
                ScheduleFormat.write(schedule, ScheduleOrigin.FOUND, List.of("a property is left undecided")));
        if (file != null) {
            context.listener().note("saved an execution that left a property undecided: " + file);
        }
    }

    private void saveLog(StartFailure start) {
        if (start.log().isBlank()) {
            return;
        }
        String name = "start-" + start.process().replaceAll("[^\\w.-]+", "_") + ".log";
        Path file = runFiles.save(name, OutputFiles.LOG_HEADER + "\n" + start.log());
        if (file != null) {
            context.listener().note(start.process() + " failed to start; its whole log is in " + file);
        }
    }

    /** Saves the failures and the warnings, and returns the failures. */
    private List<CounterexampleFiles.Saved> save(List<FailingExecution> all) {
        saveWarnings(all);
        return files.save(all.stream().filter(failing -> !isWarning(failing)).toList());
    }

    private List<CounterexampleFiles.Saved> saveWarnings(List<FailingExecution> all) {
        return warningFiles.save(all.stream().filter(this::isWarning).toList());
    }

    private boolean isWarning(FailingExecution failing) {
        return failing.standing() == FailingExecution.Standing.WARNING && !failsOnWarnings;
    }

    private SearchResult runOrSaveAndThrow(Search search, ProgressLine line) {
        try {
            return search.run(() -> observe(search, line));
        } catch (Throwable e) {
            save(search.failures()).stream().map(CounterexampleFiles.Saved::schedule).filter(Objects::nonNull)
                    .forEach(file -> context.listener().note(
                            "saved a failure that was found before the error below: " + file));
            if (e.getCause() instanceof UsageException || e.getCause() instanceof UncontrolledException) {
                throw (RuntimeException) e.getCause();
            }
            if (e.getCause() instanceof HookError mistake) {
                throw mistake;
            }
            throw e;
        }
    }

    private void observe(Search search, ProgressLine line) {
        List<CounterexampleFiles.Saved> failures = save(search.failures());
        Tally tally = search.tally();
        if (nanosToFailure.isEmpty() && !failures.isEmpty()) {
            nanosToFailure = OptionalLong.of(tally.nanos());
        }

        sampleBranches(tally);
        List<String> lines = new ArrayList<>(distribution.processes(tally));
        lines.add(line.of(search.progress(), tally));
        context.listener().progress(String.join("\n", lines));
    }

    private void sampleBranches(Tally tally) {
        int now = code.map(CodeUnderTest::branches).orElse(0);
        if (now > branches) {
            lastGrowth = tally.executions();
        }
        branches = now;
    }

    private ReachedCode reached(Tally tally) {
        sampleBranches(tally);
        boolean growing = 2 * lastGrowth > tally.executions();
        return code.map(own -> new ReachedCode(own.sources(), growing, own.executionData(), own.remarks()))
                .orElse(ReachedCode.NONE);
    }
}
