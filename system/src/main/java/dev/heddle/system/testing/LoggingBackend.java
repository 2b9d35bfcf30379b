package dev.heddle.system.testing;

import dev.heddle.jvm.SimulatedJvm;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/** The application's own backend of SLF4J. Only existing tests get it, because they may inspect what is logged. */
public final class LoggingBackend {

    private static final Set<ClassLoader> STARTED = Collections.synchronizedSet(
            Collections.newSetFromMap(new WeakHashMap<>()));

    private LoggingBackend() {}

    /** Starts the backend, if there is one. It starts outside of the simulation, because all executions share it. */
    static void start(ClassLoader loader) {
        if (loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null
                && loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") == null || !STARTED.add(loader)) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            loader.loadClass("org.slf4j.LoggerFactory").getMethod("getILoggerFactory").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot start the logging library of the tests", e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns true if the classes of a loader log to their own backend. */
    public static boolean isUsedBy(ClassLoader loader) {
        return SimulatedJvm.outside(() -> STARTED.contains(loader));
    }
}
