package dev.heddle.cases;

import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.Fault.STORAGE;

import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;

/** A server whose threads can be preempted long before it is ready. */
public final class BusyStart {
    private BusyStart() {}

    static Scenario scenario() {
        var tasks = Scenario.fake(IntUnaryOperator.class, () -> new AtomicInteger()::addAndGet);
        return Scenario.processes(1, () -> {
            ExecutorService pool = Executors.newCachedThreadPool();
            ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
            for (int i = 0; i < 2; i++) {
                timer.scheduleAtFixedRate(
                        () -> pool.execute(() -> tasks.client().applyAsInt(1)), 0, 100, TimeUnit.MILLISECONDS);
            }
        }).readyWhen(states -> states.of(tasks).applyAsInt(0) >= 400)
                .runsFor(Duration.ofSeconds(5))
                .tolerates(STORAGE, SERVICE, PAUSE);
    }
}
