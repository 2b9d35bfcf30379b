package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The threads of a node vanish in its crash, and none of their code runs afterwards. */
@ExtendWith(Rewritten.class)
class CrashTest {
    /** The effects of the program. Unlike a transcript, this list also shows those of a node that is down. */
    private final List<String> effects = new ArrayList<>();

    private List<String> effectsOfCrash(Program main) {
        assertEquals("", new Simulation(main).with("at 5s crash n1").transcript());
        return effects;
    }

    private void guarded(Program wait) {
        try (AutoCloseable resource = () -> effects.add("close")) {
            wait.run();
            effects.add("after " + resource);
        } catch (Throwable thrown) {
            effects.add("catch");
        } finally {
            effects.add("finally");
        }
    }

    private void waitForever() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Test
    void catchAndFinallyBlocksDoNotRunAfterAWaitInsideTheJdk() {
        assertEquals(List.of(), effectsOfCrash(() -> guarded(() -> new LinkedBlockingQueue<>().take())));
        assertEquals(List.of(), effectsOfCrash(
                () -> guarded(() -> CountDownLatch.class.getMethod("await").invoke(new CountDownLatch(1)))));
        assertEquals(List.of(), effectsOfCrash(() -> {
            try {
                new LinkedBlockingQueue<>().take();
            } catch (Exception e) {
                effects.add("catch");
            }
        }));
    }

    @Test
    void catchAndFinallyBlocksDoNotRun() {
        assertEquals(List.of(), effectsOfCrash(() -> {
            Object lock = new Object();
            start("sleeps", () -> guarded(() -> Thread.sleep(10_000)));
            start("parks", () -> guarded(this::waitForever));
            start("waits", () -> guarded(() -> {
                synchronized (lock) {
                    lock.wait();
                }
            }));
            Thread.sleep(1_000);
            synchronized (lock) {
                start("blocked", () -> guarded(() -> {
                    synchronized (lock) {
                        effects.add("locked");
                    }
                }));
                guarded(this::waitForever);
            }
        }));
    }

    @Test
    void aPoolDoesNotRunItsQueuedTasks() {
        assertEquals(List.of(), effectsOfCrash(() -> {
            for (ExecutorService pool : List.of(
                    Executors.newSingleThreadExecutor(), Executors.newScheduledThreadPool(1), new ForkJoinPool(1))) {
                pool.submit(Simulation.unchecked(this::waitForever));
                Thread.sleep(1_000);
                pool.submit(() -> effects.add("next task of " + pool.getClass().getSimpleName()));
            }
        }));
    }

    @Test
    void theCallbacksOfAFutureDoNotSeeTheCrash() {
        assertEquals(List.of(), effectsOfCrash(() -> CompletableFuture.runAsync(Simulation.unchecked(this::waitForever))
                .whenComplete((result, thrown) -> effects.add("callback"))));
    }

    @Test
    void handlersOfUncaughtExceptionsDoNotSeeTheCrash() {
        assertEquals(List.of(), effectsOfCrash(() -> start("own", this::waitForever)
                .setUncaughtExceptionHandler((thread, thrown) -> effects.add("handler"))));
    }

    @Test
    void otherNodesGoOnAndTheNodeStartsAgain() {
        assertEquals("start at 0s\nstart at 0s\nstart at 6s\nend at 10s\nend at 16s", new Simulation(2, () -> {
            noteTime("start");
            start("worker", () -> {
                Thread.sleep(10_000);
                noteTime("end");
            });
        }).with("at 5s crash n1", "at 6s recover n1").transcript());
    }

    @Test
    void noRealThreadOutlivesItsExecution() {
        List<Thread> threads = new ArrayList<>();
        new Simulation(() -> {
            threads.add(start("parks", this::waitForever));
            Executors.newCachedThreadPool().execute(() -> threads.add(Thread.currentThread()));
        }).transcripts(1, 2);
        assertEquals(List.of(false, false, false, false), threads.stream().map(Thread::isAlive).toList());
    }

    @Test
    void nothingKeepsTheObjectsOfAnEarlierExecution() throws InterruptedException {
        List<Reference<Object>> references = new ArrayList<>();
        new Simulation(() -> {
            java.util.Timer timer = new java.util.Timer();
            ExecutorService pool = Executors.newSingleThreadExecutor();
            ThreadLocal<Object> local = new ThreadLocal<>();
            Object[] all = {timer, pool, local};
            local.set(all);
            pool.execute(() -> local.set(all));
            references.add(new PhantomReference<>(pool, null));
            timer.schedule(new TimerTask() {
                @Override
                public void run() {
                    local.set(all);
                }
            }, 1_000);
            Cleaner.create().register(all, all::hashCode);
            references.add(new PhantomReference<>(all, null));
        }).with("at 0s crash n1", "at 1s recover n1").transcripts(1, 2);
        System.gc();
        // The JVM lets go of an ended thread some time after join has returned. A leak outlasts any wait.
        for (int i = 0; i < 20 && !references.getFirst().refersTo(null); i++) {
            Thread.sleep(100);
            System.gc();
        }
        assertEquals(List.of(true, true), references.stream().limit(2).map(one -> one.refersTo(null)).toList());
    }
}
