package dev.heddle.cases;

import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Processes whose threads wake up each millisecond. */
public final class IdleLoops {
    private static final int SECONDS = 20;

    /** A fact that a process reports. */
    public interface Progress {
        void finish();

        boolean isFinished();
    }

    private IdleLoops() {}

    private static Progress newProgress() {
        return new Progress() {
            private boolean isFinished;

            @Override
            public void finish() {
                isFinished = true;
            }

            @Override
            public boolean isFinished() {
                return isFinished;
            }
        };
    }

    private static void startLoop(String name, Step turn) {
        new Thread(() -> {
            try {
                while (true) {
                    turn.run();
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }, name).start();
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    /** The main thread finishes after some time, while the given loops run. */
    private static Scenario finishesBeside(Runnable loops) {
        var progress = Scenario.fake(Progress.class, IdleLoops::newProgress);
        return Scenario.processes(1, () -> {
            loops.run();
            Thread.sleep(TimeUnit.SECONDS.toMillis(SECONDS));
            progress.client().finish();
        }).runsFor(Duration.ofSeconds(1))
                .eventually("finishes", Duration.ofSeconds(SECONDS + 1), state -> state.of(progress).isFinished());
    }

    public static Scenario polls() {
        return finishesBeside(() -> {
            for (int i = 0; i < 4; i++) {
                var queue = new LinkedBlockingQueue<String>();
                startLoop("poll-" + i, () -> queue.poll(1, TimeUnit.MILLISECONDS));
            }
        });
    }

    public static Scenario flood() {
        return finishesBeside(() -> {
            Semaphore work = new Semaphore(0);
            for (int i = 0; i < 4; i++) {
                startLoop("producer-" + i, () -> {
                    Thread.sleep(1);
                    work.release();
                });
            }
            startLoop("consumer", work::acquire);
        });
    }

    /** Whenever another thread looks, a wheel has had exactly one tick for each millisecond. */
    public static Scenario exactTicks() {
        return finishesBeside(() -> {
            AtomicLong ticks = new AtomicLong();
            startLoop("wheel", () -> {
                Thread.sleep(1);
                ticks.incrementAndGet();
            });
            startLoop("observer", () -> {
                long ticksBefore = ticks.get();
                long nanosBefore = System.nanoTime();
                Thread.sleep(997);
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanosBefore);
                if (ticksBefore > 0 && Math.abs(ticks.get() - ticksBefore - millis) > 1) {
                    throw new IllegalStateException((ticks.get() - ticksBefore) + " ticks in " + millis + " ms");
                }
            });
        });
    }
}
