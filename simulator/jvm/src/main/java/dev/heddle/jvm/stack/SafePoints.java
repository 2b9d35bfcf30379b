package dev.heddle.jvm.stack;

import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.rewriting.CustomLoader;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/**
 * The rules for where a thread can be suspended. Another thread could get stuck on a JDK lock that the simulation does
 * not track. All methods inspect the calling thread, and must be called outside of the simulation.
 */
public final class SafePoints {
    /** JDK classes that call the application while holding a lock that the simulation does not track. */
    private static final List<String> LOCKING = List.of("java.io.", "java.lang.ClassLoader", "java.lang.StringBuffer",
            "java.lang.Throwable", "java.util.Hashtable", "java.util.Properties", "java.util.Stack", "java.util.Vector",
            "java.util.logging.");
    /** The base classes among them that leave the locking to their subclasses. */
    private static final Set<Class<?>> UNSYNCHRONIZED =
            Set.of(InputStream.class, OutputStream.class, FilterInputStream.class, FilterOutputStream.class);
    /** The JDK packages that hold no untracked lock during a callback, except for the {@link #LOCKING} classes. */
    private static final Set<String> CALLS_WITHOUT_LOCKS = Set.of("java.lang", "java.lang.invoke", "java.util",
            "java.util.concurrent", "java.util.concurrent.atomic", "java.util.function", "java.util.stream");

    private static final ClassValue<Boolean> IS_LOCKING = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getModule().isNamed() && LOCKING.stream().anyMatch(type.getName()::startsWith);
        }
    };

    private static final ClassValue<Boolean> IS_OF_CUSTOM_LOADER = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return CustomLoader.of(type.getClassLoader()) != null;
        }
    };

    private SafePoints() {}

    /**
     * Returns true if the thread neither holds the monitor of a locking JDK class, nor was called by one.
     *
     * @param locked the objects whose monitors the thread may hold
     * @param isInLibrary true if the thread runs a mock, a library or the JDK
     */
    public static boolean isReached(List<Object> locked, boolean isInLibrary) {
        if (locked.stream().anyMatch(lock -> Thread.holdsLock(lock) && isLocking(lock.getClass()))) {
            return false;
        }
        return Frames.WALKER.walk(frames -> frames.takeWhile(frame -> !Fibers.isBottom(frame.getClassName()))
                .noneMatch(frame -> holdsUntrackedLock(frame, isInLibrary)));
    }

    private static boolean holdsUntrackedLock(StackWalker.StackFrame frame, boolean isInLibrary) {
        Class<?> type = frame.getDeclaringClass();
        if (isLocking(type) || (isInLibrary && mayBeLocking(type))) {
            return true;
        }
        // The JVM locks a class while it runs the initializer. Those of the classpath have become ordinary methods.
        return IS_OF_CUSTOM_LOADER.get(type) && frame.getMethodName().equals("<clinit>");
    }

    /** Returns true if the thread holds the monitor of an object whose class extends a locking JDK class. */
    public static boolean holdsInheritedLock(List<Object> locked) {
        return locked.stream().anyMatch(lock -> Thread.holdsLock(lock) && inheritsLocking(lock.getClass()));
    }

    /** Returns true for most JDK classes. Libraries implement providers, which the JDK calls under its locks. */
    private static boolean mayBeLocking(Class<?> type) {
        return type.getModule().getLayer() != null && !CALLS_WITHOUT_LOCKS.contains(type.getPackageName())
                && !type.getName().equals("java.security.AccessController");
    }

    private static boolean inheritsLocking(Class<?> type) {
        return type != null && !UNSYNCHRONIZED.contains(type)
                && (isLocking(type) || inheritsLocking(type.getSuperclass()));
    }

    private static boolean isLocking(Class<?> type) {
        return IS_LOCKING.get(type);
    }
}
