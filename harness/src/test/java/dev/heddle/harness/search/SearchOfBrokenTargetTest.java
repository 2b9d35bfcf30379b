package dev.heddle.harness.search;

import static dev.heddle.harness.search.SearchSetup.NO_TICK;
import static dev.heddle.harness.search.SearchSetup.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a search handles misbehaving targets. */
class SearchOfBrokenTargetTest {
    private static final long LIMIT_NANOS = 10_000_000_000L;
    @Test
    void anExceptionOfAWorkerSurfaces() {
        IllegalStateException broken = new IllegalStateException("the target does not open");
        Supplier<Target> targets = () -> {
            throw broken;
        };
        Search search = new Search(targets, SearchSetup.of(Bug.NONE, 10).jobs(2).options());
        assertSame(
                broken, assertThrows(IllegalStateException.class, () -> search.run(NO_TICK)).getCause());
    }

    @Test
    void anExceptionOfTheAdapterSurfaces() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            throw new IllegalArgumentException("ours");
        });
        Search search = SearchSetup.of(Bug.NONE, 10).with(target).jobs(2).search();
        Throwable cause =
                assertThrows(IllegalStateException.class, () -> search.run(NO_TICK)).getCause();
        assertEquals("ours", assertInstanceOf(IllegalArgumentException.class, cause).getMessage());
    }

    @Test
    void uncontrolledBehaviorIsAFindAndLaterExecutionsAreIgnored() {
        ToyTarget sleeper = ToyTarget.of(3, Bug.VOTES_TWICE).withOnStart((world, node) -> {
            if (node.incarnation() == 2) {
                world.port().uncontrolled(new UncontrolledBehavior("it slept", "do not", new Throwable()));
            }
        });
        SearchSetup setup = SearchSetup.of(Bug.NONE, 500).with(sleeper);
        List<String> expected = bytes(setup.goingOn().run());
        for (int jobs : new int[] {2, 4}) {
            assertEquals(expected, bytes(setup.goingOn().jobs(jobs).run()));
        }
        List<FailingExecution> finds = setup.goingOn().run().failures();
        FailingExecution last = finds.get(finds.size() - 1);
        assertEquals("it slept", assertInstanceOf(Outcome.Unsupported.class, last.outcome()).uncontrolled().what());
        assertEquals("", last.schedule().header().violation());
    }

    /** The search ends without waiting for the handler, which blocks until the test releases it. */
    @Test
    void aHandlerThatHangsIsNoticed() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        AtomicReference<Thread> hanging = new AtomicReference<>();
        AtomicLong cpu = new AtomicLong();
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            if (node.index() == 1) {
                hanging.set(Thread.currentThread());
                await(release);
            }
        });
        Search search = search(() -> target, SearchSetup.of(Bug.NONE, 10).with(target).options(), cpu);
        SearchResult result = search.run(() -> {
            if (hanging.get() != null) {
                cpu.addAndGet(LIMIT_NANOS);
            }
        });
        FailingExecution failing = result.failures().get(0);
        assertEquals(0, failing.execution());
        assertEquals(2, failing.schedule().events().size(), "it ends with the event that hangs");
        UncontrolledBehavior uncontrolled =
                assertInstanceOf(Outcome.Unsupported.class, failing.outcome()).uncontrolled();
        assertTrue(Stream.of(uncontrolled.culprit().getStackTrace()).anyMatch(f -> f.getMethodName().equals("await")));
        assertTrue(uncontrolled.hangs());
        assertTrue(hanging.get().isAlive());
        assertTrue(hanging.get().isDaemon());
        release.countDown();
        hanging.get().join();
        assertFalse(hanging.get().isAlive());
    }

    /** A failure in a slow execution is kept even if a higher-numbered execution hangs. */
    @Test
    void aHangDoesNotLoseWhatLowerExecutionsFind() throws InterruptedException {
        CountDownLatch noticed = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicReference<Thread> hanging = new AtomicReference<>();
        AtomicLong cpu = new AtomicLong();
        long lowestSeed = NodeRandom.seedOfExecution(1, 0);
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            if (world.seed() != lowestSeed) {
                hanging.set(Thread.currentThread());
                await(release);
            } else {
                await(noticed);
                world.port().failed(new Failure(node.index(), node.name(), new IllegalStateException()));
            }
        });
        SearchOptions options = SearchSetup.of(Bug.NONE, 10).with(target).jobs(2).options();
        Search search = search(() -> target, options,
                thread -> thread == hanging.get() ? cpu.addAndGet(LIMIT_NANOS) : 0);
        SearchResult result = search.run(() -> {
            if (!search.failures().isEmpty()) {
                noticed.countDown();
            }
        });
        assertInstanceOf(Outcome.Violated.class, result.failures().get(0).outcome());
        assertEquals(List.of(0L), result.failures().stream().map(FailingExecution::execution).toList());
        release.countDown();
        hanging.get().join();
    }

    @Test
    void aTargetThatHangsWhileItOpensIsNoticed() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        AtomicReference<Thread> hanging = new AtomicReference<>();
        AtomicLong cpu = new AtomicLong();
        Supplier<Target> targets = () -> {
            hanging.set(Thread.currentThread());
            await(release);
            throw new IllegalStateException("nobody is left to see it");
        };
        Search search = search(targets, SearchSetup.of(Bug.NONE, 10).options(), cpu);
        SearchResult result = search.run(() -> {
            if (hanging.get() != null) {
                cpu.addAndGet(3 * LIMIT_NANOS);
            }
        });
        FailingExecution failing = result.failures().get(0);
        assertEquals(0, failing.schedule().events().size());
        UncontrolledBehavior uncontrolled =
                assertInstanceOf(Outcome.Unsupported.class, failing.outcome()).uncontrolled();
        long seconds = 3 * LIMIT_NANOS / 1_000_000_000L;
        assertEquals("the target has been starting for " + seconds + " s", uncontrolled.what());
        release.countDown();
        hanging.get().join();
    }

    @Test
    void hookErrorEndsTheSearchWithThePartialSchedule() {
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            if (node.incarnation() == 2) {
                throw HookError.threw("props", new IllegalStateException("mine"));
            }
        });
        SearchSetup setup = SearchSetup.of(Bug.NONE, 500).with(target);
        FailingExecution failing = setup.run().failures().get(0);
        HookError error = assertInstanceOf(Outcome.Faulty.class, failing.outcome()).error();
        assertTrue(error.getMessage().matches("props threw java.lang.IllegalStateException: mine"
                + " \\(at dev.heddle.*SearchOfBrokenTargetTest.java:\\d+\\)\\)"), error.getMessage());
        assertTrue(ScheduleFormat.write(failing.schedule()).contains("recover "));
        assertEquals(bytes(setup.goingOn().run()), bytes(setup.goingOn().jobs(4).run()));
    }

    /** Returns a search whose workers all report the given CPU time. */
    private static Search search(Supplier<Target> targets, SearchOptions options, AtomicLong cpu) {
        return search(targets, options, thread -> cpu.get());
    }

    private static Search search(Supplier<Target> targets, SearchOptions options, ToLongFunction<Thread> cpu) {
        return new Search(targets, options, new LocalQueue(options, 0, 1), thread -> new ThreadSample(
                ThreadSample.Activity.RUNNING, 0, cpu.applyAsLong(thread), 0, 0, new ThreadSample.Heap(0, 0)));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
