package dev.heddle.jvm.lang;

import dev.heddle.harness.world.log.Note;
import dev.heddle.jvm.memory.AccessWatch;
import dev.heddle.jvm.memory.SharedAccesses;
import dev.heddle.jvm.pool.QueueReports;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.race.ConcurrentObjects;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.spin.LoopAccessLimit;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Spinning;

/** The methods that rewritten code invokes at preemption points. They report to {@link SharedAccesses}. */
public final class AccessInstructions {
    private AccessInstructions() {}

    /**
     * Called before an operation whose object is unknown, such as a send.
     *
     * @param location the source file and line
     */
    public static void operation(boolean shared, String location) {
        if (AccessWatch.isOn()) {
            watchedOperation(shared, location);
        }
    }

    /** Called before an operation that other threads can always observe, such as handing over a task. */
    public static void sharedOperation(String location) {
        operation(true, location);
    }

    private static void watchedOperation(boolean shared, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            accessesOf(thread).operation(thread, shared, location);
        }
    }

    /** Called before an operation on a lock, a thread, an atomic variable or another thread-safe object. */
    public static void synchronize(Object object, String variable, boolean writes, String location) {
        SimulatedThread thread = watchedThread();
        if (thread != null) {
            accessesOf(thread).synchronize(thread, object, variable, writes, location);
        }
    }

    /** Like {@link #synchronize}, within a library or the JDK. Also called before a volatile access. */
    public static void synchronizeInside(Object object, String variable, boolean writes, String location) {
        if (AccessWatch.isOnInside()) {
            watchedInside(object, variable, writes, location);
        }
    }

    /** Called before a library calls a collection that may be thread-safe. */
    public static void useInLibrary(Object collection, String variable, boolean writes, String location) {
        if (AccessWatch.isOnInside() && ConcurrentObjects.contains(collection)) {
            watchedInside(collection, variable, writes, location);
        }
    }

    private static void watchedInside(Object object, String variable, boolean writes, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            accessesOf(thread).inside(thread, object, variable, writes, location);
        }
    }

    /** Called before a mock handles a call. */
    public static void callMock(Object handler) {
        Spinning.countMockCall();
        SimulatedThread thread = watchedThread();
        if (thread != null) {
            accessesOf(thread).callMock(thread, handler);
        }
    }

    /**
     * Called before a field access.
     *
     * @param object null for a static field
     * @param flags the sum of {@link Handlers#WRITES} and {@link Handlers#VOLATILE}, as applicable
     */
    public static void access(Object object, String name, int flags, String location) {
        if (AccessWatch.isOn()) {
            watchedAccess(object, name, flags, location);
        }
    }

    private static void watchedAccess(Object object, String name, int flags, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            accessesOf(thread).field(thread, object, name, flags, location);
        }
    }

    /**
     * Called when a file may have become empty. Another thread can see the empty file, even if the application writes
     * it with one call such as {@code Files.write}.
     */
    public static void openedForWriting() {
        SimulatedThread thread = watchedThread();
        Note.Site site = thread == null ? Note.Site.NONE : thread.process().frames().site();
        if (site.callee().matches("(write|copy).*|newOutputStream|newBufferedWriter")) {
            sharedOperation(site.location().replace(' ', '_'));
        }
    }

    /** Called before an array element access. */
    public static void element(Object array, int index, boolean writes, String location) {
        if (AccessWatch.isOn()) {
            watchedElement(array, index, writes, location);
        }
    }

    private static void watchedElement(Object array, int index, boolean writes, String location) {
        SimulatedThread thread = array == null ? null : SimulatedThread.current();
        if (thread != null) {
            accessesOf(thread).element(thread, array, index, writes, location);
        }
    }

    /** Called before an array element access in a loop. */
    public static void elementInLoop(Object array, int index, boolean writes, String location) {
        if (AccessWatch.isOn() && !LoopAccessLimit.isReached() && admitsLoopAccess()) {
            element(array, index, writes, location);
        }
    }

    private static boolean admitsLoopAccess() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && accessesOf(thread).admitsLoopAccess(thread);
    }

    /**
     * Called before a method call on a collection or another object that may be mutable.
     *
     * @param key the first argument if it is an object, or else null
     * @param owner the class named in the call instruction
     */
    public static void use(Object receiver, Object key, String owner, String method, String location) {
        if (AccessWatch.isOn()) {
            watchedUse(receiver, key, owner, method, location);
        }
    }

    private static void watchedUse(Object receiver, Object key, String owner, String method, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            QueueReports.calls(thread, receiver, method, location);
            accessesOf(thread).use(thread, receiver, key, owner, method, location);
        }
    }

    /** Called before a call to a thread-safe object that holds data. This is not a preemption point. */
    public static void noteCall(Object receiver, Object key, String method, String location) {
        SimulatedThread thread = receiver == null ? null : watchedThread();
        if (thread != null) {
            QueueReports.calls(thread, receiver, method, location);
            accessesOf(thread).noteCall(thread, receiver, method, key, location);
        }
    }

    /** Called after the application has created an object that may not be thread-safe. */
    public static void created(Object object, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            accessesOf(thread).created(thread, object, location);
        }
    }

    /**
     * Reports that the running code uses an object that belongs to another thread, such as an actor's context.
     *
     * @param subject a description of the object
     */
    public static void reportForeignUse(String subject, String action) {
        SimulatedThread thread = SimulatedThread.current();
        accessesOf(thread).reportForeignUse(thread, subject, action);
    }

    /** Returns the calling simulated thread, or null if there is none or no simulation watches memory. */
    private static SimulatedThread watchedThread() {
        return AccessWatch.isOn() ? SimulatedThread.current() : null;
    }

    private static SharedAccesses accessesOf(SimulatedThread thread) {
        return SimulatedProcess.of(thread).jvm().accesses();
    }
}
