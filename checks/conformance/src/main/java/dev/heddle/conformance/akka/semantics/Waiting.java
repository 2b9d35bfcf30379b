package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.echo;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.semantics.Races.both;
import static dev.heddle.conformance.akka.semantics.Races.compute;
import static dev.heddle.conformance.akka.semantics.Races.notBefore;
import static dev.heddle.conformance.akka.semantics.Races.sleepUpTo;
import static dev.heddle.conformance.akka.semantics.Races.start;
import static dev.heddle.conformance.akka.semantics.Races.twice;

import akka.testkit.javadsl.TestKit;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.semantics.Races.Work;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Threads that wait for each other, and interrupts. */
final class Waiting {
    private Waiting() {}

    /**
     * Starts a thread that waits, and interrupts it. Returns how the wait ended, and the thread's interrupt flag
     * afterward.
     */
    private static String interrupt(Work wait) throws Exception {
        Events events = new Events();
        Thread waiter = start(() -> {
            try {
                wait.run();
                events.add("returned");
            } catch (InterruptedException e) {
                events.add("interrupted");
            }
            events.add(Thread.currentThread().isInterrupted());
        });
        sleepUpTo(3);
        waiter.interrupt();
        return events.inOrder(2);
    }

    @Allows("interrupted false")
    static Object interruptSleep(Host host) throws Exception {
        return interrupt(() -> Thread.sleep(PATIENCE.toMillis()));
    }

    @Allows("interrupted false")
    static Object interruptTake(Host host) throws Exception {
        return interrupt(new LinkedBlockingQueue<>()::take);
    }

    @Allows("interrupted false")
    static Object interruptJoin(Host host) throws Exception {
        return interrupt(Thread.currentThread()::join);
    }

    @Allows("interrupted false")
    static Object interruptWait(Host host) throws Exception {
        Object monitor = new Object();
        return interrupt(() -> {
            synchronized (monitor) {
                monitor.wait();
            }
        });
    }

    @Allows("returned true")
    static Object interruptPark(Host host) throws Exception {
        return interrupt(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        });
    }

    @Allows({"false", "true"})
    static Object interruptOrCheck(Host host) throws Exception {
        Events events = new Events();
        Thread checker = start(() -> events.add(Thread.interrupted()));
        compute();
        checker.interrupt();
        return events.next();
    }

    @Allows("returned")
    static Object unparkBeforePark(Host host) {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.park();
        return "returned";
    }

    /** A notification is lost if it comes before the wait. */
    @Allows({"notified", "timed out"})
    static Object lostNotification(Host host) throws Exception {
        Object monitor = new Object();
        start(() -> {
            synchronized (monitor) {
                monitor.notify();
            }
        });
        compute();
        long startNanos = System.nanoTime();
        synchronized (monitor) {
            monitor.wait(100);
        }
        return notBefore(100, startNanos).equals("early") ? "notified" : "timed out";
    }

    @Allows({"a b", "b a"})
    static Object notifyAllWakesAll(Host host) throws Exception {
        Events events = new Events();
        AtomicBoolean open = new AtomicBoolean();
        for (String name : List.of("a", "b")) {
            start(() -> {
                synchronized (open) {
                    while (!open.get()) {
                        open.wait();
                    }
                    events.add(name);
                }
            });
        }
        sleepUpTo(3);
        synchronized (open) {
            open.set(true);
            open.notifyAll();
        }
        return events.inOrder(2);
    }

    @Allows("before before after after")
    static Object barrier(Host host) throws Exception {
        Events events = new Events();
        CyclicBarrier barrier = new CyclicBarrier(2);
        twice(() -> {
            events.add("before");
            barrier.await();
            events.add("after");
        });
        return events.inOrder(4);
    }

    @Allows("1 2 3")
    static Object handOver(Host host) throws Exception {
        BlockingQueue<Integer> queue = new SynchronousQueue<>();
        start(() -> {
            for (int i = 1; i <= 3; i++) {
                queue.put(i);
            }
        });
        return queue.take() + " " + queue.take() + " " + queue.take();
    }

    @Allows({"null", "item"})
    static Object timeoutOrItem(Host host) throws Exception {
        BlockingQueue<String> queue = new ArrayBlockingQueue<>(1);
        start(() -> {
            Thread.sleep(10);
            queue.put("item");
        });
        return String.valueOf(queue.poll(10, TimeUnit.MILLISECONDS));
    }

    /** Takes two locks, but gives up after a while, so that a deadlock becomes an outcome. */
    private static void lockBoth(Lock first, Lock second, AtomicBoolean stuck) throws InterruptedException {
        first.lock();
        compute();
        if (second.tryLock(30, TimeUnit.MILLISECONDS)) {
            second.unlock();
        } else {
            stuck.set(true);
        }
        first.unlock();
    }

    @Allows({"passed", "stuck"})
    static Object locksInOppositeOrder(Host host) throws Exception {
        Lock left = new ReentrantLock();
        Lock right = new ReentrantLock();
        AtomicBoolean stuck = new AtomicBoolean();
        both(() -> lockBoth(left, right, stuck), () -> lockBoth(right, left, stuck));
        return stuck.get() ? "stuck" : "passed";
    }

    /** A sleeping thread keeps its monitor. */
    @Allows("begin end begin end")
    static Object sleepInMonitor(Host host) throws Exception {
        Events events = new Events();
        twice(() -> {
            synchronized (events) {
                events.add("begin");
                Thread.sleep(5);
                events.add("end");
            }
        });
        return events.inOrder(4);
    }

    private static final class Flag {
        volatile boolean set;
    }

    @Allows("seen")
    static Object busyWaitForField(Host host) {
        Flag flag = new Flag();
        tell(host.actor((context, message) -> flag.set = true), "set");
        while (!flag.set) {
            // Spins without making any calls.
        }
        return "seen";
    }

    /** Time must advance even though the waiting thread is always runnable. */
    @Allows("seen")
    static Object busyWaitForSleeper(Host host) {
        AtomicBoolean flag = new AtomicBoolean();
        start(() -> {
            Thread.sleep(5);
            flag.set(true);
        });
        while (!flag.get()) {
            Thread.onSpinWait();
        }
        return "seen";
    }

    @Allows("passed")
    static Object busyWaitForClock(Host host) {
        long startNanos = System.nanoTime();
        while (notBefore(2, startNanos).equals("early")) {
            Thread.yield();
        }
        return "passed";
    }

    @Allows("true true true")
    static Object threadInfoNamesOwnerOfLock(Host host) throws Exception {
        Object monitor = new Object();
        Thread own = Thread.currentThread();
        ThreadInfo info;
        Thread blocked;
        synchronized (monitor) {
            blocked = start(() -> {
                synchronized (monitor) {
                    monitor.notifyAll();
                }
            });
            do {
                Thread.sleep(1);
                info = ManagementFactory.getThreadMXBean().getThreadInfo(blocked.threadId());
            } while (info.getThreadState() != Thread.State.BLOCKED
                    || !info.getLockInfo().getClassName().equals(Object.class.getName()));
        }
        blocked.join();
        return (info.getLockOwnerId() == own.threadId()) + " " + own.getName().equals(info.getLockOwnerName()) + " "
                + (info.getLockInfo().getIdentityHashCode() == System.identityHashCode(monitor));
    }

    @Allows("true true")
    static Object textOfThreadHasItsId(Host host) {
        Thread own = Thread.currentThread();
        Thread virtual = Thread.ofVirtual().name("poller").unstarted(() -> {});
        return own.toString().startsWith("Thread[#" + own.threadId() + "," + own.getName() + ",") + " "
                + virtual.toString().equals("VirtualThread[#" + virtual.threadId() + ",poller]/new");
    }

    @Allows("hello")
    static Object testKitProbe(Host host) {
        TestKit probe = new TestKit(host.system());
        probe.send(host.actor(echo()), "hello");
        String answer = probe.expectMsgClass(PATIENCE, String.class);
        probe.expectNoMessage(Duration.ofMillis(20));
        return answer;
    }
}
