package dev.heddle.jvm.pool;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.load.Backlogs;
import dev.heddle.harness.world.load.Backlogs.Label;
import dev.heddle.harness.world.load.Backlogs.Source;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** The reports to {@link Backlogs} about pools, mailboxes and collections, and about what holds each of them up. */
public final class QueueReports {
    private static final Set<String> ADDITIONS = Set.of("add", "addFirst", "addLast", "offer", "offerFirst",
            "offerLast", "push", "put", "putIfAbsent", "computeIfAbsent");

    private QueueReports() {}

    /** The source line at which most of some threads wait, and their number. */
    private record Waiters(String location, int count) {}

    private static Optional<Waiters> waitersAmong(SimulatedJvm jvm, Predicate<SimulatedThread> threads) {
        return Unsimulated.call(() -> {
            Map<String, Integer> counts = new TreeMap<>();
            jvm.runtime().suspended().stream().filter(thread -> thread.process().isAlive()).filter(threads)
                    .map(SimulatedThread::lineOfWait)
                    .filter(location -> location.contains(":"))
                    .forEach(location -> counts.merge(location, 1, Integer::sum));
            if (counts.isEmpty()) {
                return Optional.empty();
            }
            Map.Entry<String, Integer> most = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
            return Optional.of(new Waiters(most.getKey(), most.getValue()));
        });
    }

    /**
     * Returns the label of an actor's mailbox.
     *
     * @param pool the pool in which the mailbox waits for a thread, if it does
     */
    public static Label ofMailbox(SimulatedJvm jvm, Endpoint actor, Optional<Pool> pool) {
        String name = "the mailbox of " + actor.name();
        if (pool.isPresent()) {
            return heldUpBy(name, pool.get().kind().name(), jvm, thread -> thread.pool() == pool.get());
        }
        return waitersAmong(jvm, thread -> thread.owner() == actor && !thread.isInTask())
                .map(waiter -> new Label(name, "the actor is blocked at " + waiter.location, waiter.location))
                .orElse(Label.of(name));
    }

    private static Label heldUpBy(String name, String pool, SimulatedJvm jvm, Predicate<SimulatedThread> ofPool) {
        return waitersAmong(jvm, ofPool).map(waiters -> new Label(name,
                Quantity.of(waiters.count, "thread") + " of " + pool + (waiters.count == 1 ? " is" : " are")
                        + " blocked at " + waiters.location,
                waiters.location)).orElse(Label.of(name));
    }

    /** Reports that a job has to wait for a thread of a pool. */
    static void waitsIn(Pool pool) {
        SimulatedJvm jvm = pool.process().jvm();
        if (jvm.port().backlogs().areWanted() && pool.process().node() != null) {
            String name = "the queue of " + pool.kind().name() + " on " + pool.process().node().name();
            Source source = new Source(pool, pool.waiting()::size,
                    () -> heldUpBy(name, "that pool", jvm, thread -> thread.pool() == pool));
            jvm.port().backlogs().add(pool.process().node(), source, () -> "");
        }
    }

    /** Reports that a thread submits a task to an executor. */
    public static void submits(SimulatedThread submitter, ThreadPoolExecutor executor) {
        SimulatedJvm jvm = SimulatedProcess.of(submitter).jvm();
        if (jvm.port().backlogs().areWanted()) {
            Source source = new Source(executor, observing(jvm, () -> executor.getQueue().size()), () -> {
                String name = "the queue of a pool of " + Quantity.of(executor.getMaximumPoolSize(), "thread") + " on "
                        + submitter.process().node().name();
                return heldUpBy(name, "that pool", jvm, thread -> thread.executor().pool() == executor);
            });
            Unsimulated.run(() -> jvm.port().backlogs().add(source, () -> ""));
        }
    }

    /** Reports a call by the application, which may add to one of the JDK's collections. */
    public static void calls(SimulatedThread caller, Object receiver, String method, String location) {
        SimulatedJvm jvm = SimulatedProcess.of(caller).jvm();
        if (!jvm.port().backlogs().areWanted() || receiver == null || receiver.getClass().getClassLoader() != null) {
            return;
        }
        if (!ADDITIONS.contains(method) || !(receiver instanceof Collection<?> || receiver instanceof Map<?, ?>)) {
            return;
        }
        IntSupplier size = () -> receiver instanceof Map<?, ?> map ? map.size() : ((Collection<?>) receiver).size();
        Source source = new Source(receiver, observing(jvm, size), () -> {
            String name = jvm.accesses().nameOf(receiver, location).map(" "::concat).orElse("");
            String type = receiver.getClass().getSimpleName();
            return new Label("the " + type + name + " on " + caller.process().node().name(), "", location);
        }, !(receiver instanceof Queue<?>));
        Unsimulated.run(() -> jvm.port().backlogs().add(source, () -> ""));
    }

    /** Returns code that reads a size, and throws instead of waiting for a lock. */
    public static IntSupplier observing(SimulatedJvm jvm, IntSupplier size) {
        return () -> jvm.observe(size::getAsInt);
    }
}
