package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.awaitCondition;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.notBefore;
import static dev.heddle.conformance.akka.semantics.Races.start;
import static dev.heddle.conformance.akka.semantics.Races.unchecked;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

/** Threads, and JDK pools and timers. */
final class ThreadPools {
    private ThreadPools() {}

    /** Submits a task for each name, shuts the pool down, and returns the order in which the tasks finished. */
    private static String orderOfTasks(ExecutorService pool, String... names) throws Exception {
        Events events = new Events();
        for (String name : names) {
            pool.execute(() -> {
                compute();
                events.add(name);
            });
        }
        pool.shutdown();
        return events.inOrder(names.length);
    }

    /**
     * Returns "met" if the given number of pool tasks run at the same time, and "alone" if they do not within the
     * timeout.
     */
    private static String meet(ExecutorService pool, int tasks, Duration within) throws Exception {
        CountDownLatch arrived = new CountDownLatch(tasks);
        List<Future<Boolean>> results = pool.invokeAll(Collections.<Callable<Boolean>>nCopies(tasks, () -> {
            arrived.countDown();
            return arrived.await(within.toMillis(), MILLISECONDS);
        }));
        pool.shutdown();
        boolean met = true;
        for (Future<Boolean> result : results) {
            met &= result.get();
        }
        return met ? "met" : "alone";
    }

    @Allows({"starter thread", "thread starter"})
    static Object threadOrStarter(Host host) throws Exception {
        Events events = new Events();
        start(() -> events.add("thread"));
        compute();
        events.add("starter");
        return events.inOrder(2);
    }

    @Allows("NEW WAITING TERMINATED")
    static Object threadStates(Host host) throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        Thread thread = new Thread(unchecked(release::await));
        Thread.State before = thread.getState();
        thread.start();
        awaitCondition(() -> thread.getState() == Thread.State.WAITING);
        release.countDown();
        thread.join();
        return before + " WAITING " + thread.getState();
    }

    @Allows(value = "on purpose", throwsOnPurpose = true)
    static Object uncaughtExceptionHandler(Host host) throws Exception {
        Events events = new Events();
        Thread thread = new Thread(() -> {
            throw new IllegalStateException("on purpose");
        });
        thread.setUncaughtExceptionHandler((failed, exception) -> events.add(exception.getMessage()));
        thread.start();
        return events.next();
    }

    @Allows("null inherited own")
    static Object threadLocals(Host host) throws Exception {
        Events events = new Events();
        ThreadLocal<String> plain = new ThreadLocal<>();
        ThreadLocal<String> inheritable = new InheritableThreadLocal<>();
        plain.set("own");
        inheritable.set("inherited");
        start(() -> {
            events.add(plain.get() + " " + inheritable.get());
            plain.set("other");
        }).join();
        return events.next() + " " + plain.get();
    }

    @Allows("left behind")
    static Object threadLocalStaysInPool(Host host) throws Exception {
        ThreadLocal<String> local = ThreadLocal.withInitial(() -> "fresh");
        ExecutorService pool = Executors.newSingleThreadExecutor();
        pool.execute(() -> local.set("left behind"));
        Future<String> seen = pool.submit(local::get);
        pool.shutdown();
        return seen.get();
    }

    @Allows("a b c")
    static Object singleThreadKeepsOrder(Host host) throws Exception {
        return orderOfTasks(Executors.newSingleThreadExecutor(), "a", "b", "c");
    }

    /** The third task starts only when one of the first two has finished, so it is never the first to finish. */
    @Allows({"a b c", "a c b", "b a c", "b c a"})
    static Object fixedPoolOrder(Host host) throws Exception {
        return orderOfTasks(Executors.newFixedThreadPool(2), "a", "b", "c");
    }

    @Allows("alone")
    static Object fixedPoolHasItsSize(Host host) throws Exception {
        return meet(Executors.newFixedThreadPool(2), 3, Duration.ofMillis(30));
    }

    @Allows("met")
    static Object cachedPoolGrows(Host host) throws Exception {
        return meet(Executors.newCachedThreadPool(), 5, PATIENCE);
    }

    /** A task's future is complete before its thread is ready for the next task. */
    @Allows({"new thread", "same thread"})
    static Object cachedPoolReusesThread(Host host) throws Exception {
        ExecutorService pool = Executors.newCachedThreadPool();
        Thread first = pool.submit(Thread::currentThread).get();
        boolean same = first == pool.submit(Thread::currentThread).get();
        pool.shutdown();
        return same ? "same thread" : "new thread";
    }

    @Allows({"a b", "b a"})
    static Object workStealingPool(Host host) throws Exception {
        return orderOfTasks(Executors.newWorkStealingPool(2), "a", "b");
    }

    @Allows({"a", "b"})
    static Object invokeAny(Host host) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(2);
        String first = pool.invokeAny(List.<Callable<String>>of(() -> "a", () -> "b"));
        pool.shutdown();
        return first;
    }

    @Allows({"accepted", "rejected"})
    static Object fullPoolRejects(Host host) {
        ExecutorService pool = new ThreadPoolExecutor(1, 1, 0, MILLISECONDS, new ArrayBlockingQueue<>(1));
        try {
            for (int i = 0; i < 3; i++) {
                pool.execute(() -> {});
                compute();
            }
            return "accepted";
        } catch (RejectedExecutionException e) {
            return "rejected";
        } finally {
            pool.shutdown();
        }
    }

    @Allows("1 left, InterruptedException")
    static Object shutdownNowInterrupts(Host host) throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        Future<?> blocked = pool.submit(new LinkedBlockingQueue<>()::take);
        pool.execute(() -> {});
        int left = pool.shutdownNow().size();
        try {
            return blocked.get();
        } catch (ExecutionException e) {
            return left + " left, " + e.getCause().getClass().getSimpleName();
        }
    }

    @Allows("fast slow")
    static Object scheduledPoolOrder(Host host) throws Exception {
        Events events = new Events();
        ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
        pool.schedule(() -> events.add("slow"), 400, MILLISECONDS);
        pool.schedule(() -> events.add("fast"), 10, MILLISECONDS);
        pool.shutdown();
        return events.inOrder(2);
    }

    @Allows("tick tick tick on time")
    static Object scheduledAtFixedRate(Host host) throws Exception {
        Events events = new Events();
        long startNanos = System.nanoTime();
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
        pool.scheduleAtFixedRate(() -> events.add("tick"), 10, 10, MILLISECONDS);
        String outcome = events.inOrder(3) + " " + notBefore(30, startNanos);
        pool.shutdown();
        return outcome;
    }

    @Allows({"cancelled", "too late"})
    static Object cancelScheduledTask(Host host) throws Exception {
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
        Future<?> task = pool.schedule(() -> {}, 10, MILLISECONDS);
        Thread.sleep(10);
        boolean cancelled = task.cancel(false);
        pool.shutdown();
        return cancelled ? "cancelled" : "too late";
    }

    private static TimerTask adding(Events events, String event) {
        return new TimerTask() {
            @Override
            public void run() {
                events.add(event);
            }
        };
    }

    @Allows("fast slow")
    static Object timerOrder(Host host) throws Exception {
        Events events = new Events();
        Timer timer = new Timer();
        timer.schedule(adding(events, "slow"), 400);
        timer.schedule(adding(events, "fast"), 10);
        String order = events.inOrder(2);
        timer.cancel();
        return order;
    }

    @Allows({"cancelled", "too late"})
    static Object cancelTimerTask(Host host) throws Exception {
        Timer timer = new Timer();
        TimerTask task = adding(new Events(), "fired");
        timer.schedule(task, 10);
        Thread.sleep(10);
        boolean cancelled = task.cancel();
        timer.cancel();
        return cancelled ? "cancelled" : "too late";
    }

    private static int fibonacci(int n) {
        if (n < 2) {
            return n;
        }
        ForkJoinTask<Integer> forked = ForkJoinTask.adapt(() -> fibonacci(n - 1)).fork();
        return fibonacci(n - 2) + forked.join();
    }

    @Allows("5")
    static Object forkAndJoin(Host host) throws Exception {
        ForkJoinPool pool = new ForkJoinPool(2);
        int result = pool.submit(() -> fibonacci(5)).get();
        pool.shutdown();
        return result;
    }

    @Allows({"caller pool", "pool caller"})
    static Object commonPoolOrCaller(Host host) throws Exception {
        Events events = new Events();
        ForkJoinPool.commonPool().execute(() -> events.add("pool"));
        compute();
        events.add("caller");
        return events.inOrder(2);
    }

    @Allows("[1, 4, 9, 16]")
    static Object parallelStreamCollectsInOrder(Host host) {
        return Stream.of(1, 2, 3, 4).parallel().map(n -> n * n).toList();
    }

    @Allows({"a b", "b a"})
    static Object parallelStreamRunsInAnyOrder(Host host) throws Exception {
        Events events = new Events();
        Stream.of("a", "b").parallel().forEach(name -> {
            compute();
            events.add(name);
        });
        return events.inOrder(2);
    }
}
