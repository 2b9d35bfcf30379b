package dev.heddle.runner.minimize;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.Minimized;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.MinimizerListener;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.UnreliableException;
import dev.heddle.minimizer.engine.EngineExperiment;
import dev.heddle.minimizer.engine.FreshExecutions;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.Verification;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.minimize.MinimizedFailure.Refusal;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.verify.ReplayCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Minimizes schedules, and saves, explains and verifies the results. The best schedule so far is on disk too. */
public record Minimization(RunContext context, Recordings recordings, RunFiles files, Terms terms) {
    /**
     * The settings of a minimization.
     *
     * @param fresh the source of new random executions
     */
    public record Terms(FreshExecutions fresh, MinimizerOptions options) {}

    /** The result of a minimization that need not be repeated. */
    public record Finished(Schedule shortest, MinimizerSummary.Effort effort) {

        /** Returns empty if the minimization was refused or cut short, or if a replay would not give its result. */
        public static Optional<Finished> of(MinimizedFailure result) {
            Minimized minimized = result.minimized();
            if (minimized == null || !result.replayable()) {
                return Optional.empty();
            }
            if (minimized.ending() == Minimized.Ending.STOPPED || minimized.ending() == Minimized.Ending.TIME) {
                return Optional.empty();
            }
            if (!minimized.others().isEmpty()) {
                // Only the minimizer finds these violations again.
                return Optional.empty();
            }
            return Optional.of(new Finished(recorded(minimized.execution()), MinimizerSummary.Effort.of(minimized)));
        }
    }

    private static final long SAVE_EVERY_NANOS = 1_000_000_000L;

    /**
     * Minimizes a schedule.
     *
     * @param origin the origin of the schedule, which the results inherit
     * @param number the 0-based index of the failure in its run
     */
    public MinimizedFailure run(Schedule schedule, ScheduleOrigin origin, int number) {
        return run(schedule, origin, number, minimizer -> minimizer.run(schedule));
    }

    /** Minimizes an execution of the search. */
    public MinimizedFailure run(Execution found, int number) {
        return run(found.schedule(), ScheduleOrigin.FOUND, number, minimizer -> minimizer.run(found));
    }

    /** Replays, saves and explains the result of an earlier minimization of an execution. */
    public MinimizedFailure reuse(Execution found, Finished earlier, int number) {
        return run(found.schedule(), ScheduleOrigin.FOUND, number, minimizer -> {
            // A stopped minimizer only replays its input.
            minimizer.stop();
            Execution shortest = minimizer.run(earlier.shortest).execution();
            MinimizerSummary.Effort effort = earlier.effort;
            boolean oneMinimal = effort.oneMinimal() && shortest.events().equals(earlier.shortest.events());
            return new Minimized(found, shortest, effort.replays(), effort.nanos(), oneMinimal, effort.ending(),
                    List.of(), Map.of());
        });
    }

    private MinimizedFailure run(
            Schedule schedule, ScheduleOrigin origin, int number, Function<Minimizer, Minimized> task) {
        context.listener().begins("minimizing");
        ProgressListener progress = new ProgressListener(schedule, origin, RunFiles.name("minimized", number, ""));
        try {
            return saved(progress, minimized(schedule, progress, task));
        } catch (UnreliableException e) {
            int exit = e.absent() ? ExitCode.NOT_REPRODUCED : ExitCode.DIVERGED;
            return MinimizedFailure.refused(new Refusal(exit, e.getMessage(), null), null);
        } catch (UncontrolledException e) {
            String message = "while minimizing, " + e.behavior().what() + ": " + e.behavior().remedy();
            return MinimizedFailure.refused(new Refusal(ExitCode.UNSUPPORTED, message, e.behavior()),
                    progress.saveBest());
        }
    }

    private Minimized minimized(Schedule schedule, ProgressListener progress, Function<Minimizer, Minimized> task) {
        Minimizer minimizer =
                new Minimizer(() -> experiment(schedule, progress.experiments), terms.options(), progress);
        context.control().onStop(minimizer::stop);
        try {
            Minimized minimized = task.apply(minimizer);
            progress.best = minimized.execution();
            return minimized;
        } catch (UncontrolledException e) {
            minimizer.stop();
            throw e;
        }
    }

    private Experiment experiment(Schedule schedule, List<EngineExperiment> all) {
        ResolvedTarget target = recordings.target();
        EngineExperiment experiment = new EngineExperiment(target.ofAnySizeForWorker(),
                Set.copyOf(target.invariants()), RunOptions.of(target.header()), terms.fresh())
                .keepingReceiversOf(schedule, target.target().workload()).extendedBy(target.source().extensions());
        all.add(experiment);
        return experiment;
    }

    private MinimizedFailure saved(ProgressListener progress, Minimized minimized) {
        Execution smallest = minimized.execution();
        Path file = files.saveSchedule(progress.name + ".schedule", progress.text(smallest));
        context.listener().begins("explaining " + progress.name + ".schedule");
        Optional<ReplayCheck.Attempt> check = Optional.ofNullable(file)
                .map(saved -> new ReplayCheck(context, recordings, files).of(saved, recorded(smallest)));
        Explainer explainer = new Explainer(context, recordings, files);
        Explanation explanation = explainer.explain(smallest.schedule(), smallest.violation(), minimized.passed(),
                () -> check.ifPresent(ReplayCheck.Attempt::start));
        explainer.saveTrace(progress.name + ".trace", smallest.schedule(), explanation);
        List<MinimizedFailure.Other> others = new ArrayList<>();
        for (Execution other : minimized.others()) {
            others.add(new MinimizedFailure.Other(other, files.saveNext("other", progress.text(other))));
        }
        if (check.isEmpty()) {
            return new MinimizedFailure(minimized, file, explanation, others, Verification.NONE, null);
        }
        ReplayCheck.Verified verified = check.get().finish("unrepeatable-" + progress.name + ".schedule");
        return new MinimizedFailure(minimized, verified.file(), explanation, others, verified.result(), null);
    }

    private static Schedule recorded(Execution execution) {
        Header header = execution.schedule().header().withViolation(execution.violation().signature());
        return new Schedule(header, execution.schedule().events());
    }

    /** Reports progress, saves the best schedule so far, and detects candidates that hang. */
    private final class ProgressListener implements MinimizerListener {
        private final Schedule from;
        private final ScheduleOrigin origin;
        private final String name;
        private final List<EngineExperiment> experiments = new CopyOnWriteArrayList<>();
        private @Nullable Execution best;
        private @Nullable Execution saved;
        private @Nullable Path file;
        private long savedNanos;

        ProgressListener(Schedule from, ScheduleOrigin origin, String name) {
            this.from = from;
            this.origin = origin;
            this.name = name;
        }

        String text(Execution execution) {
            String summary = execution.violation().invariant() + ": " + execution.violation().detail();
            return ScheduleFormat.write(
                    recorded(execution), origin, List.of(summary, "minimized from " + from.length()));
        }

        @Override
        public void progress(@Nullable Execution best, long replays) {
            for (EngineExperiment experiment : experiments) {
                UncontrolledBehavior uncontrolled = experiment.hangReason();
                if (uncontrolled != null) {
                    throw new UncontrolledException(uncontrolled);
                }
            }
            if (best == null) {
                return;
            }
            this.best = best;
            context.listener().progress(String.format(Locale.ROOT, "minimizing: %s, %s; Ctrl-C explains it as it is",
                    best.schedule().length(), Quantity.of(replays, "replay")));
            if (WallClock.nanos() - savedNanos > SAVE_EVERY_NANOS) {
                saveBest();
            }
        }

        /** Saves the best schedule so far. Returns its file, or null if there is none. */
        @Nullable
        Path saveBest() {
            if (best != null && best != saved) {
                saved = best;
                savedNanos = WallClock.nanos();
                file = files.saveSchedule(name + ".schedule", text(best));
            }
            return file;
        }
    }
}
