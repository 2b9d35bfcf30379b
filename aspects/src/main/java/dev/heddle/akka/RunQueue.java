package dev.heddle.akka;

import dev.heddle.akka.jdk.Unwind;
import dev.heddle.harness.disk.PowerLoss;
import dev.heddle.harness.world.HookError;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * Akka's internal work within a step: mailboxes with system messages, and tasks. Items run in order. If an item blocks,
 * later items run inside the blocking call.
 */
final class RunQueue {
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final SystemController controller;

    RunQueue(SystemController controller) {
        this.controller = controller;
    }

    void add(Runnable work) {
        waiting.add(work);
    }

    /** Runs all queued work, including work that is added meanwhile. */
    void drain() {
        while (!waiting.isEmpty()) {
            run(waiting.poll());
        }
    }

    /** Runs queued work until the condition holds or the queue is empty. Called by work that waits. */
    void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !waiting.isEmpty()) {
            run(waiting.poll());
        }
    }

    /** Runs one item, and handles exceptions that escape Akka's supervision. */
    void run(Runnable work) {
        CellState outer = controller.running();
        try {
            work.run();
        } catch (Unwind | PowerLoss ended) {
            controller.running(outer);
        } catch (HookError userError) {
            controller.running(outer);
            throw userError;
        } catch (OutOfMemoryError exhausted) {
            controller.running(outer);
            controller.failures().exhausted(exhausted);
        } catch (Throwable fatal) {
            controller.running(outer);
            controller.failures().failed(controller.owner(), fatal);
        }
    }

    void clear() {
        waiting.clear();
    }
}
