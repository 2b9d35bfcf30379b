package dev.heddle.jvm.machine;

import dev.heddle.jvm.Instructions;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.ThreadCalls;
import dev.heddle.jvm.WaitCalls;
import dev.heddle.jvm.rewriting.Intercept;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Code that the garbage collector would trigger. Such code never runs in a simulation, because the moment of a
 * collection cannot be repeated. It is not registered with the JDK either, because the JDK would keep it, and with it
 * the objects of a process that has ended.
 */
public final class CollectorCalls {
    private CollectorCalls() {}

    /** Holds a cleaner that is never used, so that processes need no real threads for theirs. */
    private static final class Idle {
        static final Cleaner CLEANER = Cleaner.create();
    }

    @Intercept.Call(value = "java.lang.ref.Cleaner.create", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Cleaner newCleaner() {
        return Instructions.isSimulated() ? SimulatedJvm.outside(() -> Idle.CLEANER) : Cleaner.create();
    }

    @Intercept.Call(value = "java.lang.ref.Cleaner.create", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Cleaner newCleaner(ThreadFactory factory) {
        return Instructions.isSimulated() ? newCleaner() : Cleaner.create(factory);
    }

    @Intercept.Call("java.lang.ref.Cleaner.register")
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        if (!Instructions.isSimulated()) {
            return cleaner.register(object, action);
        }
        AtomicBoolean cleaned = new AtomicBoolean();
        return () -> {
            if (!cleaned.getAndSet(true)) {
                action.run();
            }
        };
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

    /** @param millis 0 for no limit */
    @Intercept.Call(value = "java.lang.ref.ReferenceQueue.remove", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        if (!ThreadCalls.runsNode()) {
            return queue.remove(millis);
        }
        WaitCalls.sleep(millis == 0 ? Long.MAX_VALUE : millis);
        return null;
    }
}
