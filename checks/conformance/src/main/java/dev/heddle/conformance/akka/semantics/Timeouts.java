package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.semantics.Races.start;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import akka.testkit.javadsl.TestKit;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.semantics.Races.Work;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import scala.concurrent.Await;
import scala.concurrent.Promise;
import scala.concurrent.duration.FiniteDuration;

/** Every kind of timed wait. The wait never ends early, and it ends late only if the machine is busy. */
final class Timeouts {
    /** The timeout. It is just above a round number, so that a wait that rounds up or polls ends late. */
    private static final long MILLIS = 31;
    private static final long TOLERANCE_MILLIS = 3;
    private static final int ATTEMPTS = 50;

    private Timeouts() {}

    /** Repeats a wait until it ends on time, which distinguishes a wrong timeout from a busy machine. */
    private static String measure(Work wait) throws Exception {
        for (int i = 0; i < ATTEMPTS; i++) {
            long startNanos = System.nanoTime();
            try {
                wait.run();
            } catch (TimeoutException expected) {
                // Some methods throw on timeout; others just return.
            }
            long millis = NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (millis < MILLIS + TOLERANCE_MILLIS) {
                return millis < MILLIS ? "early" : "on time";
            }
        }
        return "late";
    }

    @Allows("on time")
    static Object sleep(Host host) throws Exception {
        return measure(() -> Thread.sleep(MILLIS));
    }

    @Allows("on time")
    static Object sleepInHandler(Host host) throws Exception {
        return answer(host.actor((context, message) -> reply(context, sleep(host))), "go");
    }

    @Allows("on time")
    static Object scalaAwait(Host host) throws Exception {
        return measure(() -> Await.result(Promise.apply().future(), FiniteDuration.apply(MILLIS, MILLISECONDS)));
    }

    @Allows("on time")
    static Object completableFuture(Host host) throws Exception {
        return measure(() -> new CompletableFuture<>().get(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object futureTask(Host host) throws Exception {
        return measure(() -> new FutureTask<>(() -> "never run").get(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object latch(Host host) throws Exception {
        return measure(() -> new CountDownLatch(1).await(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object semaphore(Host host) throws Exception {
        return measure(() -> new Semaphore(0).tryAcquire(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object queue(Host host) throws Exception {
        return measure(() -> new LinkedBlockingQueue<>().poll(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object lock(Host host) throws Exception {
        Lock lock = new ReentrantLock();
        start(lock::lock).join();
        return measure(() -> lock.tryLock(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object condition(Host host) throws Exception {
        Lock lock = new ReentrantLock();
        lock.lock();
        return measure(() -> lock.newCondition().await(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object monitor(Host host) throws Exception {
        Object monitor = new Object();
        synchronized (monitor) {
            return measure(() -> monitor.wait(MILLIS));
        }
    }

    @Allows("on time")
    static Object join(Host host) throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        Thread waiter = start(release::await);
        String outcome = measure(() -> waiter.join(MILLIS));
        release.countDown();
        return outcome;
    }

    @Allows("on time")
    static Object awaitTermination(Host host) throws Exception {
        return measure(() -> Executors.newCachedThreadPool().awaitTermination(MILLIS, MILLISECONDS));
    }

    @Allows("on time")
    static Object testKit(Host host) throws Exception {
        TestKit probe = new TestKit(host.system());
        return measure(() -> probe.receiveOne(Duration.ofMillis(MILLIS)));
    }

    /** A wait ends when its condition is met, not at the next poll or at its timeout. */
    @Allows("on time")
    static Object wakeUpBeforeTimeout(Host host) throws Exception {
        return measure(() -> {
            CompletableFuture<String> future = new CompletableFuture<>();
            start(() -> {
                Thread.sleep(MILLIS);
                future.complete("done");
            });
            await(future);
        });
    }
}
