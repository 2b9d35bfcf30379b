package dev.heddle.runner.suite;

import dev.heddle.harness.coverage.Caveats;
import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.fuzz.Watchdog;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs test classes on several workers. The orders of a class do not depend on the workers that run them. */
public final class SuiteRun {
    private static final long POLL_MILLIS = 100;

    /** The time that the running classes have to report their results, once the run is stopped. */
    private static final long GRACE_NANOS = 1_500_000_000L;

    private final SuiteOptions options;
    private final RunListener listener;
    private final RunControl control;
    /** The idle executors, which later runs may use; null if each run has its own. */
    private final Queue<TestExecutor> spare;
    private final PlainRun plain;
    private final BlockingQueue<Judged> judged = new LinkedBlockingQueue<>();
    private volatile long stopNanos;
    private boolean acceptsUnsupported;

    /** The receiver of verdicts. It is called on the thread that runs the suite. */
    public interface Verdicts {
        /** Receives a verdict once. With a time limit, a failure comes at once, and its counts may still grow. */
        default void known(TestVerdict verdict) {}

        /** Receives the final verdicts of a class. Without a time limit, the classes come in their order. */
        default void ofClass(String className, List<TestVerdict> verdicts) {}

        /** Receives the limits of all verdicts. */
        default void atEnd(Caveats caveats) {}
    }

    /** @param failure an exception that ends the whole run, or null */
    private record Judged(ClassRun run, List<TestVerdict> verdicts, boolean last, Throwable failure) {}

    public SuiteRun(SuiteOptions options, RunListener listener, RunControl control) {
        this(options, listener, control, null);
    }

    SuiteRun(SuiteOptions options, RunListener listener, RunControl control, Queue<TestExecutor> spare) {
        this.options = options;
        this.listener = listener;
        this.control = control;
        this.spare = spare;
        plain = new PlainRun(options.classes(), listener::note);
    }

    /** Sets whether unsupported tests are accepted, so that they do not fail the run. Returns this run. */
    public SuiteRun acceptingUnsupported(boolean accepted) {
        acceptsUnsupported = accepted;
        return this;
    }

    /**
     * Returns the verdicts of all tests, or of those that have run if the run was stopped.
     *
     * @throws UsageException if the class path is not usable
     */
    public List<TestVerdict> run(List<TestSelection> classes, int jobs, Verdicts receiver) {
        // An invalid limit must end the run here, because it would later count as a failure of each class.
        Watchdog.stepLimitNanos();
        control.onStop(() -> {
            stopNanos = WallClock.nanos();
            plain.kill();
        });
        FailureFiles files = new FailureFiles(options, listener::note);
        List<ClassRun> runs = classes.stream()
                .map(selection -> new ClassRun(selection, files, plain::run, control::stopRequested)).toList();
        AtomicBoolean returned = new AtomicBoolean();
        OrderQueue queue = new OrderQueue(
                runs, options.plan(), () -> returned.get() || control.stopRequested(), WallClock::nanos);
        ExecutorService workers = Executors.newFixedThreadPool(jobs);
        try {
            for (int i = 0; i < jobs; i++) {
                workers.execute(() -> work(queue));
            }
            List<TestVerdict> verdicts = collect(runs, queue, receiver);
            SuiteReports.neglect(verdicts).ifPresent(listener::note);
            // The fixed order has no preemptions at all, so it would be misleading to name some libraries.
            Caveats caveats = new Caveats(Stream
                    .concat(runs.stream().flatMap(run -> run.remarks().stream()),
                            Orphans.withoutClass(options).stream())
                    .filter(remark -> options.plan().executions() > 1 || remark.topic() != Remark.Topic.NOT_PREEMPTED)
                    .collect(Collectors.toSet()));
            caveats.lines().forEach(listener::note);
            receiver.atEnd(caveats);
            return verdicts;
        } finally {
            returned.set(true);
            workers.shutdown();
        }
    }

    private void work(OrderQueue queue) {
        TestExecutor executor = Objects.requireNonNullElseGet(
                spare == null ? null : spare.poll(), () -> new TestExecutor(options.classes(), control::stopRequested));
        OrderQueue.Work work = null;
        try {
            while ((work = queue.next(work)) != null) {
                perform(work, executor);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (spare == null) {
                executor.close();
            } else {
                spare.add(executor);
            }
        }
    }

    private void perform(OrderQueue.Work work, TestExecutor executor) {
        try {
            if (work instanceof OrderQueue.RunOrder order) {
                order.run().runOrder(executor, order.number());
            } else if (work instanceof OrderQueue.Judge judge) {
                List<TestVerdict> verdicts =
                        judge.run().judge(executor).stream().map(one -> one.accepting(acceptsUnsupported)).toList();
                judged.add(new Judged(judge.run(), verdicts, judge.last(), null));
            }
        } catch (RuntimeException | Error e) {
            judged.add(new Judged(work.run(), List.of(), true, e));
        }
    }

    private List<TestVerdict> collect(List<ClassRun> runs, OrderQueue queue, Verdicts receiver) {
        Map<ClassRun, Judged> latest = new HashMap<>();
        List<ClassRun> untold = new ArrayList<>(runs);
        Set<String> told = new HashSet<>();
        while (!untold.isEmpty()) {
            boolean givenUp = stopNanos != 0 && WallClock.nanos() - stopNanos > GRACE_NANOS && judged.isEmpty();
            Judged next = poll();
            if (next != null) {
                latest.put(next.run(), next);
            }
            for (Iterator<ClassRun> each = untold.iterator(); each.hasNext();) {
                ClassRun run = each.next();
                Judged known = latest.getOrDefault(run, new Judged(run, List.of(), false, null));
                boolean last = known.last() || givenUp;
                known.verdicts().stream().filter(verdict -> last || verdict.isFailure())
                        .filter(verdict -> told.add(verdict.outcome() + verdict.name())).forEach(receiver::known);
                if (last) {
                    receiver.ofClass(run.className(), known.verdicts());
                    each.remove();
                } else if (!options.plan().isTimed()) {
                    break;
                }
            }
            List<String> progress = new ArrayList<>(queue.slowWork());
            progress.add(0, SuiteProgress.of(runs, options.plan(), queue.nanosLeft()).line());
            listener.progress(String.join("\n", progress));
        }
        return runs.stream().filter(latest::containsKey).flatMap(run -> latest.get(run).verdicts().stream()).toList();
    }

    /** Returns the next result of a worker, or null if none comes soon. */
    private Judged poll() {
        try {
            Judged next = judged.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (next != null && next.failure() != null) {
                throw next.failure() instanceof RuntimeException known ? known
                        : new IllegalStateException(next.failure());
            }
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the tests", e);
        }
    }
}
