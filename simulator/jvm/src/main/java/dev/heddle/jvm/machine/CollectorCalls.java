package dev.heddle.jvm.machine;

import dev.heddle.jvm.concurrent.ThreadCalls;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Weak references, reference queues and cleaners; see {@link Collector}. */
public final class CollectorCalls {
    private CollectorCalls() {}

    /**
     * The holder of the single cleaner that all processes share, because each new cleaner would start a real thread.
     */
    private static final class Idle {
        static final Cleaner CLEANER = Cleaner.create();
    }

    @Intercept.Call(value = "java.lang.ref.Cleaner.create", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Cleaner newCleaner() {
        return Instructions.isSimulated() ? Unsimulated.call(() -> Idle.CLEANER) : Cleaner.create();
    }

    @Intercept.Call(value = "java.lang.ref.Cleaner.create", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Cleaner newCleaner(ThreadFactory factory) {
        return Instructions.isSimulated() ? newCleaner() : Cleaner.create(factory);
    }

    /**
     * Keeps the real collector from running the JDK's finalizers. That of an unread HTTP response would close its
     * socket in the middle of some later execution.
     */
    @Intercept.Body("java.lang.ref.Finalizer.register")
    public static void registerFinalizer(Object object) {}

    @Intercept.Call("java.lang.ref.Cleaner.register")
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        if (!Instructions.isSimulated()) {
            return cleaner.register(object, action);
        }
        AtomicBoolean cleaned = new AtomicBoolean();
        Cleaner.Cleanable once = () -> {
            if (!cleaned.getAndSet(true)) {
                action.run();
            }
        };
        if (hasCollector()) {
            collector().watch(object, once::clean);
        }
        return once;
    }

    private static boolean hasCollector() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && thread.process().node() != null;
    }

    private static Collector collector() {
        return SimulatedProcess.current().singleton(Collector.class, Collector::new);
    }

    @Intercept.BeforeCall({"java.lang.ref.WeakReference.<init>", "java.lang.ref.PhantomReference.<init>"})
    public static void beforeReference(Object referent) {
        if (referent != null && hasCollector()) {
            collector().watch(referent, null);
        }
    }

    @Intercept.Call(value = "java.lang.System.gc", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void collect() {
        if (hasCollector()) {
            collector().collect();
        } else if (!Instructions.isSimulated()) {
            System.gc();
        }
    }

    @Intercept.Call(value = "java.lang.Runtime.gc", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void collect(Runtime runtime) {
        collect();
    }

    /**
     * Returns an executor that, unlike the original, is not shut down when the garbage collector finds it unreachable.
     */
    @Intercept.Body("java.util.concurrent.Executors.newSingleThreadExecutor")
    public static ExecutorService newSingleThreadExecutor() {
        return newSingleThreadExecutor(Executors.defaultThreadFactory());
    }

    @Intercept.Body("java.util.concurrent.Executors.newSingleThreadExecutor")
    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return Executors.unconfigurableExecutorService(Executors.newFixedThreadPool(1, factory));
    }

    @Intercept.Call(value = "java.lang.ref.ReferenceQueue.remove", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    /**
     * Waits for a reference in simulated time.
     *
     * @param millis 0 for no limit
     */
    @Intercept.Call(value = "java.lang.ref.ReferenceQueue.remove", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        if (!ThreadCalls.runsNode()) {
            return queue.remove(millis);
        }
        Reference<?>[] removed = {null};
        collector().waiting.await(() -> {
            if (removed[0] == null) {
                removed[0] = queue.poll();
            }
            return removed[0] != null;
        }, millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis));
        if (removed[0] == null && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return removed[0];
    }

    @Intercept.Call(value = "java.lang.ref.Reference.enqueue", by = Intercept.Callers.CODE_UNDER_TEST)
    public static boolean enqueue(Reference<?> reference) {
        boolean added = reference.enqueue();
        if (hasCollector()) {
            collector().waiting.signal();
        }
        return added;
    }
}
