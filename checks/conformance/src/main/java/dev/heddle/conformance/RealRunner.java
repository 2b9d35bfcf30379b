package dev.heddle.conformance;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A runner for programs on a normal JVM, without Heddle. */
final class RealRunner {
    /** The number of concurrent runs. Programs mostly wait, and competing for cores adds interleavings. */
    private static final int PARALLEL_RUNS = 3;
    private static final int MIN_RUNS = 6;
    private static final Duration MIN_TIME = Duration.ofSeconds(1);
    /** The maximum time spent searching for a program's remaining outcomes. */
    private static final Duration MAX_TIME = Duration.ofSeconds(30);

    private final Method runOnce;
    private final boolean inActor;
    private final int minRuns;

    /**
     * @param inActor true to start the programs from an actor, false to start them from a thread
     * @param minRuns the minimum number of runs of each program; 0 for the default
     */
    RealRunner(ActorLibrary library, boolean inActor, int minRuns) throws ReflectiveOperationException {
        runOnce = Class.forName(library.packageName() + ".RealRun")
                .getMethod("outcome", ProgramMethod.class, boolean.class);
        this.inActor = inActor;
        this.minRuns = minRuns == 0 ? MIN_RUNS : minRuns;
    }

    /** Runs a program many times. No outcome is required, because outcomes are nondeterministic. */
    Judgement judge(ProgramMethod program) {
        OutcomeCounts counts = new OutcomeCounts();
        long startNanos = System.nanoTime();
        Callable<Void> loop = () -> {
            while (needsMore(program, counts, System.nanoTime() - startNanos)) {
                counts.add((String) runOnce.invoke(null, program, inActor), 1);
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_RUNS);
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(PARALLEL_RUNS, loop))) {
                done.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("cannot run " + program.name(), e);
        } finally {
            threads.shutdown();
        }
        return new Judgement(program, counts, List.of());
    }

    private boolean needsMore(ProgramMethod program, OutcomeCounts counts, long elapsedNanos) {
        Duration time = counts.missing(program.allowed()).isEmpty() ? MIN_TIME : MAX_TIME;
        return counts.forbiddenBy(program).isEmpty() && (counts.total() < minRuns || elapsedNanos < time.toNanos());
    }
}
