package dev.heddle.jvm.thread;

import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.jvm.stack.Frames;
import java.lang.management.MonitorInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A detector for threads that wait for each other, and for pools whose threads all wait for work queued on the same
 * pool.
 */
public final class DeadlockDetector {
    /**
     * The simulated time that a pool must stay stuck before it is reported. The delay is needed because something
     * other than the pool's own work may still wake its threads.
     */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final ThreadRuntime runtime;

    DeadlockDetector(ThreadRuntime runtime) {
        this.runtime = runtime;
    }

    /** Called when a thread starts waiting. */
    void check(SimulatedThread thread) {
        if (!thread.waitsForever()) {
            return;
        }
        List<SimulatedThread> cycle = cycle(thread);
        if (!cycle.isEmpty()) {
            report(cycle, "cycle", Clause.join(", and ", cycle.stream().map(this::describeWait).toList()));
        } else if (thread.pool != null) {
            suspect(thread.process, thread.pool);
        } else if (thread.executor.pool() != null) {
            ThreadPoolExecutor executor = thread.executor.pool();
            watch(thread.process, Clause.of("the pool of %s", name(thread)), () -> stuck(executor));
        }
    }

    /** Returns the wait-for cycle that starts at a thread, ignoring timed waits, or an empty list. */
    private List<SimulatedThread> cycle(SimulatedThread thread) {
        List<SimulatedThread> cycle = new ArrayList<>(List.of(thread));
        SimulatedThread next = awaitedBy(thread);
        while (next != null && next.waitsForever() && !cycle.contains(next)) {
            cycle.add(next);
            next = awaitedBy(next);
        }
        return next == thread ? cycle : List.of();
    }

    /** Describes a thread's wait if it is part of a cycle, or is for a lock whose owner has ended. */
    Optional<String> describe(SimulatedThread thread) {
        SimulatedThread owner = awaitedBy(thread);
        if (owner != null && owner.hasEnded()) {
            return Optional.of(
                    thread.name() + " waits for a lock that " + owner.name() + " still held when it terminated");
        }
        return cycle(thread).stream()
                .map(waiter -> waiter.name() + " waits for " + awaitedBy(waiter).name() + location(waiter))
                .reduce((waits, wait) -> waits + ", and " + wait);
    }

    /** Turns a hang on an unsimulated lock into a failure if it is a deadlock. */
    public static UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        Optional<String> deadlock =
                hang.blockedThread().flatMap(JdkLockWait::of).flatMap(DeadlockDetector::describeBlocked);
        if (deadlock.isEmpty()) {
            return hang;
        }
        return UncontrolledBehavior.overLimit(deadlock.get(), "acquire the locks in a consistent order",
                new UncontrolledBehavior.DeadlockedThread(hang.blockedThread().orElseThrow()));
    }

    /**
     * Describes the deadlock, if any, of a thread that is blocked on an unsimulated lock. Any thread may call this
     * method, because the execution is stuck.
     */
    private static Optional<String> describeBlocked(JdkLockWait wait) {
        SimulatedThread blocked = wait.blocked;
        SimulatedThread holder = wait.holder;
        if (!blocked.process.runtime.deadlocks.waitsFor(holder, blocked, wait.monitorsOfBlocked)) {
            return Optional.empty();
        }
        return Optional.of(blocked.name() + " waits for a JDK lock held by " + holder.name() + ", and "
                + holder.name() + " waits for " + blocked.name() + location(holder));
    }

    /** Returns true if a chain of waits leads from a thread to the running one, which holds the given monitors. */
    private boolean waitsFor(SimulatedThread thread, SimulatedThread running, MonitorInfo[] held) {
        SimulatedThread next = thread;
        for (int i = 0; i < runtime.suspended.size() && next != null && next.waitsForever(); i++) {
            int lock = System.identityHashCode(next.lock);
            boolean isHeldByRunning = Stream.of(held).anyMatch(monitor -> monitor.getIdentityHashCode() == lock);
            next = isHeldByRunning ? running : awaitedBy(next);
        }
        return next == running;
    }

    private Clause describeWait(SimulatedThread thread) {
        SimulatedThread awaited = awaitedBy(thread);
        Clause wait = thread != awaited && thread.owner() == awaited.owner()
                ? Clause.of("one thread of %s waits for another", name(thread))
                : Clause.of("%s waits for %s", name(thread), name(awaited));
        return Clause.of("%s%s", wait, location(thread));
    }

    private static Clause name(SimulatedThread thread) {
        return Clause.subject(thread.owner());
    }

    /** Returns true if a thread is in a cycle of threads that wait for each other's locks, even with a timeout. */
    public boolean isInCycle(SimulatedThread thread, boolean onlyMonitors) {
        SimulatedThread next = thread;
        for (int i = 0; i < runtime.suspended.size(); i++) {
            boolean waitsForLock = next.state == SimulatedThread.State.BLOCKED
                    || (!onlyMonitors && next.state == SimulatedThread.State.PARKED);
            next = waitsForLock ? awaitedBy(next) : null;
            if (next == null || next == thread) {
                return next == thread;
            }
        }
        return false;
    }

    /** Returns the thread that a thread waits for: the holder of a lock, or the target of a join. Null if unknown. */
    private SimulatedThread awaitedBy(SimulatedThread thread) {
        if (thread.state == SimulatedThread.State.WAITING) {
            return joins(thread) ? SimulatedThread.on((Thread) thread.lock) : null;
        }
        return thread.holderOfAwaitedLock();
    }

    /**
     * Returns true if a waiting thread is joining another thread. Any other wait on a thread's monitor may end by a
     * notification, and a thread that joins itself only keeps its process alive, unless it is a shutdown hook.
     */
    private static boolean joins(SimulatedThread thread) {
        if (!(thread.lock instanceof Thread target)) {
            return false;
        }
        if (target == thread.thread && !thread.process.isShutdownHook(target)) {
            return false;
        }
        return Frames.isJoining(thread.thread);
    }

    /** Called when a pool may have become stuck. */
    public void suspect(AbstractProcess process, WorkerPool pool) {
        if (!runtime.suspended.isEmpty() && pool.hasWaitingJob()) {
            watch(process, Clause.value(pool.kind().name()), () -> stuck(pool));
        }
    }

    /**
     * Returns a pool's threads if they all wait indefinitely and one of them triggered work that is queued on the same
     * pool. Otherwise returns an empty list.
     */
    private List<SimulatedThread> stuck(WorkerPool pool) {
        List<SimulatedThread> threads = waitingForever(thread -> thread.pool == pool && !thread.replaced);
        if (threads.size() < pool.kind().size()) {
            return List.of();
        }
        boolean waitsForOwnWork = threads.stream()
                .anyMatch(thread -> thread.handled != null && pool.hasWaitingJobCausedBy(thread.handled));
        return waitsForOwnWork ? threads : List.of();
    }

    private List<SimulatedThread> stuck(ThreadPoolExecutor executor) {
        List<SimulatedThread> threads = waitingForever(thread -> thread.executor.pool() == executor);
        if (threads.stream().noneMatch(thread -> thread.executor.feedsPool())) {
            return List.of();
        }
        long poolSize =
                threads.get(0).process.threads.live().filter(thread -> thread.executor.pool() == executor).count();
        if (threads.size() != poolSize) {
            return List.of();
        }
        boolean hasQueuedTasks = runtime.observe(() -> !executor.getQueue().isEmpty());
        return hasQueuedTasks ? threads : List.of();
    }

    private List<SimulatedThread> waitingForever(Predicate<SimulatedThread> inPool) {
        return runtime.suspended.stream().filter(inPool).filter(SimulatedThread::waitsForever).toList();
    }

    /** Reports a pool if it is stuck now, and none of its threads runs within the next {@link #STUCK_NANOS}. */
    private void watch(AbstractProcess process, Clause pool, Supplier<List<SimulatedThread>> stuck) {
        List<SimulatedThread> threads = stuck.get();
        if (threads.isEmpty()) {
            return;
        }
        boolean hasTimer = threads.stream().allMatch(thread -> thread.watchedAt == thread.suspensions);
        if (hasTimer) {
            return;
        }
        threads.forEach(thread -> thread.watchedAt = thread.suspensions);
        int before = suspensions(threads);
        Supplier<Optional<Deadlock>> ifStuck = () -> threads.equals(stuck.get()) && suspensions(threads) == before
                ? Optional.of(ofPool(pool, threads))
                : Optional.empty();
        runtime.port.arm(new StuckTimer(process.node().endpoint(), ifStuck));
    }

    private Deadlock ofPool(Clause pool, List<SimulatedThread> threads) {
        List<Clause> waits =
                threads.stream().map(thread -> Clause.of("%s%s", name(thread), location(thread))).distinct().toList();
        return withLoggedStacks(threads, "pool", Clause.of(
                "all threads of %s are blocked on tasks queued in the same pool: %s", pool, Clause.join(", ", waits)));
    }

    private static int suspensions(List<SimulatedThread> threads) {
        return threads.stream().mapToInt(thread -> thread.suspensions).sum();
    }

    private static Clause location(SimulatedThread thread) {
        return Frames.ofApplication(thread.stack()).stream().findFirst().map(at -> Clause.of(" at %s", at))
                .orElse(Clause.NONE);
    }

    private void report(List<SimulatedThread> threads, String kind, Clause description) {
        runtime.port.deadlocked(withLoggedStacks(threads, kind, description));
    }

    private Deadlock withLoggedStacks(List<SimulatedThread> threads, String kind, Clause description) {
        for (SimulatedThread thread : threads) {
            List<String> frames = Frames.ofApplication(thread.stack());
            runtime.port.log().addFrom(thread.owner(), LogLine.STACK, String.join(LogLine.CALLED_BY, frames));
        }
        List<String> nodes = threads.stream().map(thread -> thread.process.node().name()).toList();
        return new Deadlock(nodes, kind, description);
    }

    /** The timer after which a pool that is still stuck counts as deadlocked. */
    private final class StuckTimer extends Timer {
        private final Supplier<Optional<Deadlock>> ifStuck;

        StuckTimer(Endpoint node, Supplier<Optional<Deadlock>> ifStuck) {
            super(node, runtime.port.nowNanos() + STUCK_NANOS);
            this.ifStuck = ifStuck;
        }

        /**
         * Reports the pool, or waits again if a reply may still come. A fault can delay a reply indefinitely, and so
         * can the asynchronous timing model while anything is pending. Once the excuse of a fault has expired, asks.
         */
        @Override
        protected void perform() {
            if (!mayGetReply()) {
                ifStuck.get().ifPresent(runtime.port::deadlocked);
                return;
            }
            runtime.port.arm(new StuckTimer(owner(), ifStuck));
            if (runtime.port.excuses().forTroubleOn(owner().node()) == Excuse.EXPIRED) {
                ifStuck.get().ifPresent(found -> runtime.port.question(new Violation(Deadlock.INVARIANT, found.nodes(),
                        found.kind() + " long after a fault", found.description().words())));
            }
        }

        private boolean mayGetReply() {
            World world = runtime.world;
            boolean isNothingPending = world.ready().isEmpty() && world.network().activeCount() == 0
                    && world.armed().stream().allMatch(StuckTimer.class::isInstance);
            if (isNothingPending) {
                return false;
            }
            return !world.simulated() || runtime.port.excuses().isAffected(owner().node());
        }

        @Override
        protected String describe() {
            return "deadlock-check";
        }
    }
}
