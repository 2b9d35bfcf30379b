package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The life of a thread, as the application sees it. */
@ExtendWith(Rewritten.class)
class ThreadTest {
    @Test
    void aThreadGoesThroughItsStates() {
        assertEquals("NEW false\nRUNNABLE true\nTIMED_WAITING true\nWAITING true\nTERMINATED false", transcript(() -> {
            Semaphore semaphore = new Semaphore(0);
            Thread thread = new Thread(Simulation.unchecked(() -> {
                Thread.sleep(2_000);
                semaphore.acquire();
            }));
            for (Simulation.Program step : List.<Simulation.Program>of(() -> {}, thread::start,
                    () -> Thread.sleep(1_000), () -> Thread.sleep(2_000), () -> {
                        semaphore.release();
                        thread.join();
                    })) {
                step.run();
                note(thread.getState() + " " + thread.isAlive());
            }
            assertThrows(IllegalThreadStateException.class, thread::start);
        }));
    }

    @Test
    void theSeedDecidesTheOrderOfThreads() {
        assertEquals(Set.of("a\nb", "b\na"), new Simulation(() -> {
            start("a", () -> note("a"));
            start("b", () -> note("b"));
        }).distinctTranscripts(20));
    }

    @Test
    void namesAndIdsBeginAnewInEachProcess() {
        // The thread of the timer begins as Thread-0.
        String once = "Thread-1 pool-1-thread-1 ForkJoinPool-1-worker-1 Timer-0 2";
        assertEquals(once + "\n" + once, new Simulation(2, () -> {
            CompletableFuture.runAsync(() -> {}).get();
            Callable<String> name = () -> Thread.currentThread().getName();
            FutureTask<String> ofTimer = new FutureTask<>(name);
            new java.util.Timer().schedule(new TimerTask() {
                @Override
                public void run() {
                    ofTimer.run();
                }
            }, 1);
            Future<String> ofForkJoin = new ForkJoinPool(1).submit(name);
            Thread.sleep(1_000);
            Thread thread = new Thread();
            note(String.join(" ", thread.getName(), Executors.newCachedThreadPool().submit(name).get(),
                    ofForkJoin.get(), ofTimer.get(), String.valueOf(id(thread))));
        }).transcript());
    }

    @SuppressWarnings("deprecation")
    private static long id(Thread thread) {
        return thread.getId();
    }

    @Test
    void anUncaughtExceptionIsAFailureUnlessThereIsAHandler() {
        assertEquals("uncaught in n1/a: java.io.IOException: first\ntrue\nhandled second", transcript(() -> {
            start("a", () -> {
                throw new IOException("first");
            }).join();
            Thread.UncaughtExceptionHandler handler = (thread, thrown) -> note("handled " + thrown.getMessage());
            Thread.setDefaultUncaughtExceptionHandler(handler);
            note(Thread.getDefaultUncaughtExceptionHandler() == handler);
            start("b", () -> {
                throw new IOException("second");
            });
        }));
        assertNull(Thread.getDefaultUncaughtExceptionHandler());
    }

    @Test
    void threadLocalsReachOnlyTheThreadsThatInheritThem() {
        ThreadLocal<String> local = new InheritableThreadLocal<>();
        assertEquals("main null\nmain null\nchild set\nchild set", new Simulation(2, () -> {
            note("main " + local.get());
            local.set("set");
            start("child", () -> note("child " + local.get()));
        }).transcript());
        assertNull(local.get());
    }

    @Test
    void virtualThreadsWaitInSimulatedTime() {
        String line = "true at 3s";
        assertEquals(String.join("\n", line, line, "ended at 3s"), transcript(() -> {
            ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
            for (int i = 0; i < 2; i++) {
                executor.execute(Simulation.unchecked(() -> {
                    Thread.sleep(3_000);
                    noteTime(Thread.currentThread().isVirtual());
                }));
            }
            executor.shutdown();
            executor.awaitTermination(1, MINUTES);
            noteTime("ended");
        }));
    }

    @Test
    void anInterruptBeforeTheStartIsKept() {
        assertEquals("true\ntrue\nfalse", transcript(() -> {
            Thread thread = new Thread(() -> note(Thread.interrupted()));
            thread.interrupt();
            thread.start();
            note(thread.isInterrupted());
            thread.join();
            note(thread.isInterrupted());
        }));
    }

    @Test
    void aGroupInterruptsItsThreadsAndHandlesTheirExceptions() {
        assertEquals("handled sleep interrupted", transcript(() -> {
            ThreadGroup group = new ThreadGroup("workers") {
                @Override
                public void uncaughtException(Thread thread, Throwable thrown) {
                    note("handled " + thrown.getMessage());
                }
            };
            new Thread(new ThreadGroup(group, "inner"), Simulation.unchecked(() -> Thread.sleep(9_000))).start();
            Thread.sleep(1_000);
            group.interrupt();
        }));
    }

    @Test
    void aThreadThatYieldsIsRunnable() {
        assertEquals("RUNNABLE", transcript(() -> {
            Thread thread = start("spinner", () -> {
                while (!Thread.interrupted()) {
                    Thread.yield();
                }
            });
            Thread.sleep(1_000);
            note(thread.getState());
            thread.interrupt();
        }));
    }
}
