package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.semantics.Races.sleepUpTo;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicBoolean;

/** The ways in which the common pool differs from other pools. */
final class CommonPoolRules {
    private CommonPoolRules() {}

    @Allows("ran, shut down false")
    static Object closeHasNoEffect(Host host) throws Exception {
        ForkJoinPool.commonPool().close();
        return ForkJoinPool.commonPool().submit(() -> "ran").get() + ", shut down "
                + ForkJoinPool.commonPool().isShutdown();
    }

    @Allows("true")
    static Object quiescenceFollowsEachTask(Host host) {
        AtomicBoolean isDone = new AtomicBoolean();
        ForkJoinPool.commonPool().execute(Races.unchecked(() -> {
            sleepUpTo(3);
            isDone.set(true);
        }));
        boolean isQuiescent = ForkJoinPool.commonPool().awaitQuiescence(PATIENCE.toMillis(), MILLISECONDS);
        return isDone.get() || !isQuiescent;
    }

    @Allows("in the pool true, daemon true")
    static Object threadOfATask(Host host) throws Exception {
        Events events = new Events();
        ForkJoinPool.commonPool().execute(() -> {
            boolean isOfPool = ForkJoinTask.inForkJoinPool() && ForkJoinTask.getPool() == ForkJoinPool.commonPool();
            events.add("in the pool " + isOfPool + ", daemon " + Thread.currentThread().isDaemon());
        });
        return events.inOrder(1);
    }

    @Allows("a worker of the pool true, forked 42")
    static Object aTaskForksOnAWorkerOfThePool(Host host) throws Exception {
        Events events = new Events();
        ForkJoinPool.commonPool().execute(() -> {
            boolean isWorker = Thread.currentThread() instanceof ForkJoinWorkerThread worker
                    && worker.getPool() == ForkJoinPool.commonPool();
            events.add("a worker of the pool " + isWorker + ", forked " + ForkJoinTask.adapt(() -> 42).fork().join());
        });
        return events.inOrder(1);
    }
}
