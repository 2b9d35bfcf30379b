package dev.heddle.jvm.machine;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.thread.WaitingThreads;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The garbage collector as one process sees it: weak references are cleared and cleaners run only during a call to
 * {@link System#gc}. Until then, this class keeps their objects alive, because the timing of real collections is not
 * reproducible.
 */
final class Collector {
    /** The threads waiting on a reference queue. */
    final WaitingThreads waiting = new WaitingThreads();

    private List<Watched> watched = new ArrayList<>();

    /** An object with a weak reference or a cleaner. */
    private static final class Watched {
        /** A strong reference to the object, which is cleared during a collection. */
        Object object;
        WeakReference<Object> probe;
        Runnable cleaner;
    }

    Collector() {
        SimulatedProcess.current().releaseAtEnd(() -> watched.clear());
    }

    /**
     * Keeps an object alive until the process asks for a collection.
     *
     * @param cleaner runs when the object has been collected; may be null
     */
    void watch(Object object, Runnable cleaner) {
        Watched one = new Watched();
        one.object = object;
        one.cleaner = cleaner;
        watched.add(one);
    }

    void collect() {
        if (watched.isEmpty()) {
            return;
        }
        List<Watched> all = watched;
        SimulatedProcess.current().jvm().accesses().forgetObjects();
        Unsimulated.run(() -> collectReally(all));
        watched = all.stream().filter(one -> one.object != null).collect(Collectors.toCollection(ArrayList::new));
        waiting.signal();
        for (Watched one : all) {
            if (one.object == null && one.cleaner != null) {
                try {
                    one.cleaner.run();
                } catch (RuntimeException | AssertionError ignored) {
                    // The JDK's cleaner ignores exceptions too.
                }
            }
        }
    }

    /** Collects garbage, and returns when all references are in their queues. */
    private static void collectReally(List<Watched> all) {
        for (Watched one : all) {
            one.probe = new WeakReference<>(one.object);
            one.object = null;
        }
        System.gc();
        all.forEach(one -> one.object = one.probe.get());
        try {
            Method isBusy = Reference.class.getDeclaredMethod("waitForReferenceProcessing");
            isBusy.setAccessible(true);
            boolean interrupted = Thread.interrupted();
            while ((boolean) isBusy.invoke(null)) {
                Thread.onSpinWait();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        } catch (ReflectiveOperationException e) {
            throw JdkRewriter.lacks("java.lang.ref.Reference.waitForReferenceProcessing");
        }
    }
}
