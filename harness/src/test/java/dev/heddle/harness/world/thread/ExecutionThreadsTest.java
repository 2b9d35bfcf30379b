package dev.heddle.harness.world.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.toy.ToyTask;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.disk.ProcessEnded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExecutionThreadsTest {
    private final Bench bench = Bench.up(2, NetworkKind.FIFO);
    private final List<Thread> threads = new ArrayList<>();
    private final List<Thread> foreign = new ArrayList<>();

    /** Returns a message to n1 whose handler sleeps for a second. */
    private ToyMessage nap() {
        return bench.send("n2", "n1", "nap", this::sleepAndWrite);
    }

    private void sleepAndWrite() {
        bench.log.add("sleeps");
        try {
            bench.threads.sleep(1_000_000_000L);
            bench.node("n1").disk().write("record");
            bench.log.add("awake");
        } finally {
            bench.log.add("over");
        }
    }

    private void run(Runnable... steps) {
        bench.run(Stream.of(steps).<Runnable>map(step -> () -> {
            threads.add(Thread.currentThread());
            step.run();
        }).toArray(Runnable[]::new));
        assertTrue(threads.stream().allMatch(thread -> thread == Thread.currentThread() || !thread.isAlive()));
    }

    @Test
    void othersGoOnInAnotherThreadUntilTheHandlerWakesUp() {
        Thread own = Thread.currentThread();
        ToyMessage nap = nap();
        run(() -> bench.apply(nap),
                () -> assertSame(Thread.currentThread(), ExecutionThreads.runningFor(own)),
                () -> bench.apply(bench.send("n1", "n2", "meanwhile")),
                () -> assertTrue(bench.follow("fire n1 wake-up #1")),
                () -> assertSame(own, Thread.currentThread()));
        assertEquals(List.of("sleeps", "n1 -> n2 meanwhile", "awake", "over"), bench.log);
        assertEquals(2, threads.stream().distinct().count());
    }

    /** The first fiber needs a self-test, for which the first thread parks. */
    @Test
    void theWatchdogFindsTheRunningThreadAfterTheFirstOneHasParkedElsewhere() {
        bench.world.threads().useFibers(thread -> {
            LockSupport.parkNanos(thread, 1);
            return null;
        });
        Thread own = Thread.currentThread();
        ToyMessage nap = nap();
        run(() -> bench.apply(nap), () -> assertSame(Thread.currentThread(), ExecutionThreads.runningFor(own)));
    }

    /** The message whose handler sleeps is no longer the next event, although its step has not ended. */
    @Test
    void simulatedTimeGoesOnWhileAHandlerSleeps() {
        Bench simulated = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
        simulated.boot();
        simulated.send("n1", "n1", "nap", () -> simulated.threads.sleep(0));
        List<String> steps = new ArrayList<>();
        simulated.world.run(() -> {
            simulated.world.endStep();
            Action next = simulated.world.time().next();
            if (next != null) {
                steps.add(next.toEvent().line());
                simulated.apply(next);
            }
            return next != null;
        });
        assertEquals(List.of("deliver n1 -> n1 nap #1", "fire n1 wake-up #1"), steps);
    }

    @Test
    void resumedCodeIsStillTheHandlerOfItsMessage() {
        Port port = bench.world.port();
        List<Object> seen = new ArrayList<>();
        ToyMessage nap = bench.send("n2", "n1", "nap", () -> {
            bench.threads.sleep(1);
            Collections.addAll(seen, port.running(), port.handled(), port.random());
        });
        run(() -> bench.apply(nap), () -> assertNull(port.running()), () -> bench.follow("fire n1 wake-up #1"));
        assertEquals(List.of(bench.at("n1"), nap, bench.node("n1").random()), seen);
    }

    @Test
    void aCrashEndsTheHandler() {
        ToyMessage nap = nap();
        run(() -> bench.apply(nap), () -> bench.crash("n1"), () -> bench.recover("n1"));
        assertEquals(List.of("sleeps", "over", "stop n1", "start n1 2"), bench.log);
    }

    @Test
    void theEndOfTheExecutionEndsTheHandler() {
        ToyMessage nap = nap();
        run(() -> bench.apply(nap));
        assertEquals(List.of("sleeps", "over"), bench.log);
        assertTrue(bench.node("n1").up());
    }

    @Test
    void anExceptionInAnotherThreadReachesTheCaller() {
        ToyMessage nap = nap();
        Runnable failing = () -> {
            throw new IllegalStateException("expected");
        };
        IllegalStateException thrown =
                assertThrows(IllegalStateException.class, () -> run(() -> bench.apply(nap), failing));
        assertEquals("expected", thrown.getMessage());
        assertEquals(List.of("sleeps", "over"), bench.log);
    }

    /** Returns a task that starts a thread of the application, which leaves the execution when its body has ended. */
    private ToyTask foreign(String name, Runnable body) {
        Thread thread = new Thread(() -> {
            try {
                body.run();
            } catch (ProcessEnded crashed) {
                bench.log.add("crashed");
            }
            bench.world.threads().leave();
        });
        foreign.add(thread);
        ToyTask task = new ToyTask(bench.at("n1"), name, () -> {
            bench.world.threads().resume(() -> thread);
        });
        bench.world.port().submit(task);
        return task;
    }

    @Test
    void aThreadOfTheApplicationRunsWithinAStepAndNeverRunsTheLoop() {
        ToyTask first = foreign("first", this::sleepAndWrite);
        ToyTask second = foreign("second", () -> bench.log.add("second"));
        run(() -> bench.apply(first),
                () -> assertEquals(List.of("sleeps"), bench.log),
                () -> bench.apply(second),
                () -> assertTrue(bench.follow("fire n1 wake-up #1")),
                () -> bench.log.add("end"));
        assertEquals(List.of("sleeps", "second", "awake", "over", "end"), bench.log);
        assertEquals(Set.of(Thread.currentThread()), Set.copyOf(threads));
        assertTrue(foreign.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void aCrashEndsAThreadOfTheApplication() {
        ToyTask task = foreign("thread", this::sleepAndWrite);
        run(() -> bench.apply(task), () -> bench.crash("n1"));
        assertEquals(List.of("sleeps", "over", "crashed", "stop n1"), bench.log);
    }

    @Test
    void theEndOfTheExecutionEndsAThreadOfTheApplication() {
        ToyTask task = foreign("thread", this::sleepAndWrite);
        run(() -> bench.apply(task));
        assertEquals(List.of("sleeps", "over", "crashed"), bench.log);
        assertFalse(foreign.get(0).isAlive());
    }

    @Test
    void anErrorInAThreadOfTheApplicationEndsTheExecution() {
        Error error = new AssertionError("expected");
        ToyTask task = foreign("thread", () -> bench.world.threads().fail(error));
        assertSame(error, assertThrows(Error.class, () -> run(() -> bench.apply(task), () -> bench.log.add("later"))));
        assertEquals(List.of(), bench.log);
    }

    /** The schedule records a plain delivery, so the step must be the same as without the fault. */
    @ParameterizedTest
    @ValueSource(strings = {"crash n1 during %s after write 1", "throw n1 during %s"})
    void aFaultInAHandlerEndsWhenTheHandlerSleeps(String fault) {
        ToyTask task = new ToyTask(bench.at("n1"), "nap", this::sleepAndWrite);
        bench.world.port().submit(task);
        String delivery = task.toEvent().line();
        run(() -> bench.follow(fault.formatted(delivery)),
                () -> assertEquals(delivery, bench.last()),
                () -> bench.world.port().enters(),
                () -> assertTrue(bench.follow("fire n1 wake-up #1")));
        assertEquals(List.of("sleeps", "awake", "over"), bench.log);
    }

    @Test
    void aHandlerCanCrashAfterItWakesUp() {
        ToyMessage nap = nap();
        String crash = "crash n1 during fire n1 wake-up #1 after write 1";
        run(() -> bench.apply(nap), () -> assertTrue(bench.follow(crash)));
        assertEquals(crash, bench.last());
        assertEquals(List.of("sleeps", "over", "stop n1"), bench.log);
    }
}
