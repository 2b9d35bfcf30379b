package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The factories of a test class, each with its own class loader, because libraries for mocks change the loaded classes.
 * The loader of a worker that has ended is used again, because loading and compiling its classes takes seconds.
 */
public final class FactoryPool {
    private final Supplier<TargetFactory> load;
    private final List<Entry> entries = new ArrayList<>();

    /** A factory, and the last worker that has taken it, or null. */
    private static final class Entry {
        final TargetFactory factory;
        Thread worker;

        Entry(TargetFactory factory, Thread worker) {
            this.factory = factory;
            this.worker = worker;
        }

        boolean isTaken() {
            return worker != null && worker.isAlive();
        }
    }

    /** @param load returns a factory with a new class loader; it is called once now */
    public FactoryPool(Supplier<TargetFactory> load) {
        this.load = load;
        take(null);
    }

    /** Returns a factory that no running worker uses; see {@link TargetSource#factory}. */
    public TargetFactory idle() {
        return take(null);
    }

    /** Reserves a factory for the calling thread until that thread has ended. */
    public TargetFactory forWorker() {
        return take(Thread.currentThread());
    }

    private TargetFactory take(Thread worker) {
        synchronized (entries) {
            for (Entry entry : entries) {
                if (!entry.isTaken()) {
                    entry.worker = worker;
                    return entry.factory;
                }
            }
        }
        // Load without the lock, so that all workers load at once.
        TargetFactory loaded = load.get();
        synchronized (entries) {
            entries.add(new Entry(loaded, worker));
        }
        return loaded;
    }
}
