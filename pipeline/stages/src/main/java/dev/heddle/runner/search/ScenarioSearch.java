package dev.heddle.runner.search;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.BatchFailure;
import dev.heddle.harness.search.Checkpoint;
import dev.heddle.harness.search.ExecutionProfiler;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.SearchResult;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.ReachedCode;
import dev.heddle.runner.save.CounterexampleFiles;
import dev.heddle.runner.save.RunSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** A scenario's search. It saves failures to disk and reports progress as it runs. */
public final class ScenarioSearch {
    /** The real time between two results of a running search. */
    private static final long INTERIM_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The length from which a search says how to follow and resume it. */
    private static final long LONG_SEARCH_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final RunContext context;
    private final ResolvedTarget target;
    private final SearchFiles files;
    private final Distribution distribution;
    private final CodeGrowth growth;
    private Consumer<Result> interimListener = result -> {};
    private long interimNanos;
    /** The time at which the first failure was noticed; empty if none was noticed while the search ran. */
    private OptionalLong nanosToFailure = OptionalLong.empty();
    private boolean hasAdvised;

    /**
     * The result of a search.
     *
     * @param tally the counts of all processes
     * @param nanosToFailure the time until the first failure, or until the end if there is none
     */
    public record Result(List<CounterexampleFiles.Saved> failures, List<CounterexampleFiles.Saved> warnings,
            Tally tally, long nanosToFailure, ReachedCode code, LastGrowth growth) {}

    public ScenarioSearch(RunContext context, ResolvedTarget target, SearchFiles files, Distribution distribution) {
        this.context = context;
        this.target = target;
        this.files = files;
        this.distribution = distribution;
        growth = new CodeGrowth(target.source().factory().code());
    }

    /** Passes the result so far to a listener every few seconds, without its lines. Returns this search. */
    public ScenarioSearch reportingTo(Consumer<Result> listener) {
        interimListener = listener;
        return this;
    }

    /**
     * @param accepted returns true if failures with a given signature should only be counted
     * @param evidence returns the evidence in a tally
     */
    public Result run(SearchOptions options, Predicate<String> accepted, Function<Tally, SearchEvidence> evidence,
            Checkpointer checkpointer) {
        Optional<CheckpointFiles.Contents> earlier = checkpointer.resumed();
        earlier.ifPresent(contents -> restoreShared(contents, checkpointer));
        Function<Tally, MissingEvidence> missing = evidence.andThen(SearchEvidence::missing);
        Search search = new Search(target::forWorker, options, distribution.queue(options))
                .extendedBy(target.source().extensions()).accepting(accepted)
                .requiring(missing).continuingAfterFindingsWhile(tally -> evidence.apply(tally).mayFindMore())
                .requiringStartsOf(evidence.apply(Tally.NONE)::requiresStartOf)
                .profiledBy(new ExecutionProfiler(context.listener()::note));
        if (evidence.apply(Tally.NONE).restsOnComparisons()) {
            search.continuingAfterViolations();
        }
        earlier.ifPresent(contents -> resume(search, options, contents));
        context.control().onStop(search::stop);
        ProgressLine line =
                new ProgressLine(search.budget(), options.executions() / distribution.shard().of(), missing);
        SearchResult own = runOrSaveAndThrow(search, () -> observe(search, line, checkpointer));
        growth.sample(own.tally());
        checkpointer.saveLast(search, distribution, growth, context.control().stopRequested());
        if (context.control().stopRequested()) {
            checkpointer.directory().ifPresent(this::adviseResuming);
        }
        files.save(own.failures());
        List<CounterexampleFiles.Saved> failures = files.failures();
        Tally total = context.control().stopRequested() ? own.tally() : distribution.total(own.tally());
        search.failedStarts().stream().filter(start -> explainsResult(start, failures, evidence.apply(total)))
                .forEach(this::saveLog);
        if (failures.isEmpty() && hasUndecidedProperty(evidence.apply(total))) {
            search.firstUndecided().ifPresent(this::saveUndecided);
        }
        // Another process may have started this search earlier.
        long headStartNanos = Math.max(0, total.nanos() - own.tally().nanos());
        long ownNanos = nanosToFailure.orElse(own.tally().nanos());
        long nanos = headStartNanos + ownNanos;
        if (!failures.isEmpty() && !options.keepGoing()) {
            // Line coverage analysis takes a second, and says little if the search stopped at its first failure.
            return new Result(failures, files.warnings(), total, nanos, ReachedCode.NONE, LastGrowth.NONE);
        }
        return new Result(failures, files.warnings(), total, nanos, growth.lines(), growth.last());
    }

    private void restoreShared(CheckpointFiles.Contents earlier, Checkpointer checkpointer) {
        try {
            if (earlier.isUpgraded()) {
                distribution.inherit(earlier.progress().shared());
            } else {
                distribution.restore(earlier.progress().shared());
            }
        } catch (IllegalArgumentException e) {
            throw CheckpointFiles.corrupt(checkpointer.directory().orElseThrow(), e);
        }
    }

    private void resume(Search search, SearchOptions options, CheckpointFiles.Contents earlier) {
        Checkpoint checkpoint = earlier.progress().checkpoint();
        String note = "resuming the search after " + Quantity.ofTime(checkpoint.tally().nanos());
        if (earlier.isUpgraded()) {
            Shard shard = distribution.shard();
            if (!options.keepGoing()) {
                checkpoint = checkpoint.withAtLeast(executionsUpToEnd(earlier.failures(), shard));
            }
            checkpoint = checkpoint.inherited(shard.number() - 1 + checkpoint.tally().executions() * shard.of());
            note += " with another release of Heddle; it keeps its failures and executions, but not its trials";
        }
        search.resumingAt(checkpoint, earlier.failures());
        growth.resume(earlier.code(), earlier.progress().growth());
        context.listener().note(note);
    }

    /**
     * Returns the number of a shard's random executions up to the one that has ended its search, or else 0. The last of
     * them are beyond the checkpoint's frontier, and only the release that ran them would run them again.
     */
    private static long executionsUpToEnd(List<BatchFailure> failures, Shard shard) {
        return failures.stream().map(BatchFailure::failing)
                .filter(failing -> failing.standing() == FailingExecution.Standing.FATAL && failing.trial().isEmpty())
                .mapToLong(failing -> failing.execution() / shard.of() + 1).min().orElse(0);
    }

    private void adviseResuming(Path directory) {
        context.listener().note("to continue this search later, repeat the command with --resume " + directory);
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
        Path file = files.run().saveSchedule("undecided.schedule",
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
        Path file = files.run().save(name, OutputFiles.LOG_HEADER + "\n" + start.log());
        if (file != null) {
            context.listener().note(start.process() + " failed to start; its whole log is in " + file);
        }
    }

    private SearchResult runOrSaveAndThrow(Search search, Runnable tick) {
        try {
            return search.run(tick);
        } catch (Throwable e) {
            files.save(search.failures());
            files.failures().stream().map(CounterexampleFiles.Saved::schedule).filter(Objects::nonNull)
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

    private void observe(Search search, ProgressLine line, Checkpointer checkpointer) {
        Tally tally = search.tally();
        growth.sample(tally);
        checkpointer.saveIfDue(search, distribution, growth);
        files.save(search.failures());
        if (nanosToFailure.isEmpty() && !files.failures().isEmpty()) {
            nanosToFailure = OptionalLong.of(tally.nanos());
        }

        List<String> lines = new ArrayList<>(distribution.processes(tally));
        lines.add(line.of(search.progress(), tally));
        context.listener().progress(String.join("\n", lines));
        if (tally.nanos() - interimNanos >= INTERIM_NANOS) {
            interimNanos = tally.nanos();
            interimListener.accept(new Result(files.failures(), files.warnings(), distribution.total(tally),
                    nanosToFailure.orElse(tally.nanos()), ReachedCode.NONE, growth.last()));
            adviseOnce(search, checkpointer);
        }
    }

    private void adviseOnce(Search search, Checkpointer checkpointer) {
        Optional<Path> directory = checkpointer.directory();
        long nanos = search.budget().equals(TimeBudget.UNLIMITED) ? search.tally().nanos() : search.budget().minNanos();
        if (!hasAdvised && directory.isPresent() && nanos >= LONG_SEARCH_NANOS) {
            hasAdvised = true;
            context.listener().note("the results so far are always in " + directory.get().resolve(RunSummary.SUMMARY));
            adviseResuming(directory.get());
        }
    }
}
