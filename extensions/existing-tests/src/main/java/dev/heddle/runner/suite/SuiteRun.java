package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.search.ExecutionProfiler;
import dev.heddle.harness.search.SearchWorkers;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.runner.verdict.Verdicts;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs test classes on several workers. A class's schedules do not depend on the workers that run them. */
public final class SuiteRun {
    private final SuiteOptions options;
    private final RunListener listener;
    private final RunControl control;
    /** The idle executors, which later runs may use; empty if each run has its own. */
    private Optional<Queue<TestExecutor>> spare = Optional.empty();
    private final NormalRun normalRun;
    private final ExecutionProfiler profiler;
    private final Queue<Judged> judged = new ConcurrentLinkedQueue<>();
    private boolean acceptsUnsupported;
    private boolean failsOnWarnings;
    private Caveats caveats = new Caveats(Set.of());

    /** @param last false if further executions of the class may follow */
    private record Judged(ClassRun run, List<TestVerdict> verdicts, boolean last) {}

    public SuiteRun(SuiteOptions options, RunListener listener, RunControl control) {
        this.options = options;
        this.listener = listener;
        this.control = control;
        normalRun = new NormalRun(options.classes(), listener::note);
        profiler = new ExecutionProfiler(listener::note);
    }

    /** Makes this run take its executors from earlier runs, and leave them to later ones. Returns this run. */
    public SuiteRun reusing(IdleExecutors idle) {
        spare = Optional.of(idle.queue);
        return this;
    }

    /** Returns the caveats that apply to all verdicts, once the run has ended. */
    public Caveats caveats() {
        return caveats;
    }

    /** Sets whether unsupported tests are accepted, so that they do not fail the run. Returns this run. */
    public SuiteRun acceptingUnsupported(boolean accepted) {
        acceptsUnsupported = accepted;
        return this;
    }

    /** Sets whether questions fail their tests, as they always do in a single-schedule replay. Returns this run. */
    public SuiteRun failingOnWarnings(boolean fail) {
        failsOnWarnings = fail || options.plan().executions() == 0;
        return this;
    }

    /**
     * Returns the verdicts of all tests, or of those that have run if the run was stopped.
     *
     * @throws UsageException if the classpath is not usable
     */
    public List<TestVerdict> run(List<TestSelection> classes, int jobs, Verdicts receiver) {
        // An invalid limit must end the run here, because it would otherwise count as a failure in every class.
        Watchdog.stepLimitNanos();
        SearchWorkers pool = new SearchWorkers(normalRun::kill);
        control.onStop(normalRun::kill);
        BooleanSupplier stopped = () -> pool.isStopped() || control.stopRequested();
        FailureFiles files = new FailureFiles(options, listener);
        List<ClassRun> runs =
                classes.stream().map(tests -> new ClassRun(tests, files, normalRun::run, stopped)).toList();
        ClassScheduler scheduler = new ClassScheduler(runs, options.plan(), stopped, WallClock::nanos);
        Collector collector = new Collector(runs, receiver);
        long startNanos = WallClock.nanos();
        try {
            pool.run(jobs, () -> work(scheduler), () -> {
                profiler.sample();
                // The workers notice a stop request by themselves, and may still explain their current failures.
                if (control.isOverdue()) {
                    pool.stop();
                }
                // After a worker error, the other classes are cut short, and must not be reported as passed.
                collector.collectUnless(stopped);
                List<String> progress = scheduler.slowWork();
                long spentNanos = WallClock.nanos() - startNanos;
                progress.add(0, SuiteProgress.of(runs, options.plan(), spentNanos, scheduler.nanosLeft()).line());
                listener.progress(String.join("\n", progress));
            });
        } catch (IllegalStateException e) {
            throw e.getCause() instanceof RuntimeException ofWorker ? ofWorker : e;
        }
        List<TestVerdict> verdicts = new ArrayList<>(collector.finish());
        // The default schedule has no preemptions at all, so it would be misleading to list specific libraries as not
        // preempted.
        caveats = new Caveats(runs.stream().flatMap(run -> run.remarks().stream())
                .filter(remark -> options.plan().executions() > 1 || remark.topic() != Remark.Topic.NOT_PREEMPTED)
                .collect(Collectors.toSet()));
        caveats.lines().forEach(listener::note);
        options.changes().ifPresent(changes -> listener.note("the lines that have changed since " + changes.since()
                + " are run by " + Quantity.of(runs.stream().mapToLong(ClassRun::changedTests).sum()) + " of "
                + Quantity.of(verdicts.size(), "test") + "; the other tests were not searched"));
        if (options.plan().executions() > 0 && !stopped.getAsBoolean()) {
            Orphans orphans = new Orphans(options, classes, List.copyOf(verdicts), this::listTests);
            orphans.ofAcceptedFailures().forEach(listener::note);
            for (TestVerdict orphan : orphans.ofRegressions()) {
                receiver.known(orphan);
                verdicts.add(orphan);
            }
        }
        return verdicts;
    }

    private List<String> listTests(TestSelection ofClass) {
        TestExecutor executor = takeExecutor();
        try {
            return TestListing.list(ofClass, executor).planned();
        } finally {
            release(executor);
        }
    }

    private void work(ClassScheduler scheduler) {
        TestExecutor executor = takeExecutor();
        executor.allowSpuriousWakeups(options.plan().spuriousWakeups());
        executor.setProfiler(profiler);
        executor.watch(options.changes());
        try {
            Optional<ClassScheduler.Work> work = scheduler.next();
            while (work.isPresent()) {
                perform(work.get(), executor);
                work = scheduler.nextAfter(work.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            release(executor);
        }
    }

    private void release(TestExecutor executor) {
        if (spare.isPresent()) {
            spare.get().add(executor);
        } else {
            executor.close();
        }
    }

    private TestExecutor takeExecutor() {
        TestExecutor idle = spare.isPresent() ? spare.get().poll() : null;
        return idle != null ? idle : new TestExecutor(options.classes(), control);
    }

    private void perform(ClassScheduler.Work work, TestExecutor executor) {
        if (work instanceof ClassScheduler.RunSchedule schedule) {
            schedule.run().runSchedule(executor, schedule.number());
        } else if (work instanceof ClassScheduler.Judge judge) {
            List<TestVerdict> verdicts = judge.run().judge(executor).stream()
                    .map(verdict -> verdict.accepting(acceptsUnsupported).weighingQuestions(failsOnWarnings)).toList();
            judged.add(new Judged(judge.run(), verdicts, judge.last()));
        }
    }

    /** Passes the workers' verdicts on to the receiver. */
    private final class Collector {
        private final Map<ClassRun, Judged> latest = new LinkedHashMap<>();
        private final List<ClassRun> unreported;
        private final Set<String> reported = new HashSet<>();
        /** For each accepting line, the first test that was reported with it. */
        private final Map<String, String> askedAt = new HashMap<>();
        private final Verdicts receiver;

        Collector(List<ClassRun> runs, Verdicts receiver) {
            runs.forEach(run -> latest.put(run, new Judged(run, List.of(), false)));
            unreported = new ArrayList<>(runs);
            this.receiver = receiver;
        }

        void collectUnless(BooleanSupplier stopped) {
            while (!judged.isEmpty() && !stopped.getAsBoolean()) {
                Judged next = judged.remove();
                latest.put(next.run(), next);
                reportReadyClasses();
            }
        }

        /** Reports the remaining classes, including those cut short by a stop request. Returns all verdicts. */
        List<TestVerdict> finish() {
            collectUnless(() -> false);
            List.copyOf(unreported).forEach(this::reportClass);
            return latest.values().stream().flatMap(known -> known.verdicts().stream()).toList();
        }

        private void reportReadyClasses() {
            for (ClassRun run : List.copyOf(unreported)) {
                if (latestOf(run).last()) {
                    reportClass(run);
                    continue;
                }
                latestOf(run).verdicts().stream().filter(TestVerdict::isFailure).forEach(this::reportOnce);
                if (!options.plan().isTimed()) {
                    // The later classes wait for this one, so that the output does not depend on the workers.
                    return;
                }
            }
        }

        private Judged latestOf(ClassRun run) {
            return Objects.requireNonNull(latest.get(run));
        }

        private void reportClass(ClassRun run) {
            List<TestVerdict> verdicts = latestOf(run).verdicts().stream().map(this::withRacesExplainedOnce).toList();
            latest.put(run, new Judged(run, verdicts, true));
            verdicts.forEach(this::reportOnce);
            receiver.ofClass(run.className(), verdicts);
            unreported.remove(run);
        }

        private TestVerdict withRacesExplainedOnce(TestVerdict verdict) {
            TestVerdict shortened = verdict;
            for (Warning question : verdict.warnings()) {
                // Only the line for a race is the same in several tests.
                String first = askedAt.putIfAbsent(question.accept().orElseThrow(), verdict.name());
                if (first != null) {
                    shortened = shortened.referringTo(first, question);
                }
            }
            return shortened;
        }

        private void reportOnce(TestVerdict verdict) {
            if (reported.add(verdict.status() + verdict.name())) {
                receiver.known(verdict);
            }
        }
    }

    /** Reruns a class's accepted unsupported tests without Heddle, and returns the verdicts with their results. */
    public static List<TestVerdict> withAcceptedTestsRun(
            Class<?> type, List<String> tests, List<TestVerdict> verdicts, Consumer<String> notes) {
        return new NormalResults(new NormalRun(TestClasses.of(type), notes)::run)
                .withAcceptedTestsRun(verdicts, new TestSelection(type.getName(), tests));
    }
}
