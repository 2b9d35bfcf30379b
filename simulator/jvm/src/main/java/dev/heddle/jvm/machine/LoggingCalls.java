package dev.heddle.jvm.machine;

import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** The state of {@code java.util.logging}. Each process has its own manager, and so its own loggers and handlers. */
public final class LoggingCalls {
    private static final String FINDER = "jdk.internal.logger.DefaultLoggerFinder";

    private LoggingCalls() {}

    /** The manager of one process. */
    private static final class OwnManager {
        private boolean requested;
        private LogManager manager;

        /** Returns null while the manager's constructor runs, as the JDK's own field does. */
        LogManager get() {
            if (!requested) {
                requested = true;
                manager = newManager();
            }
            return manager;
        }
    }

    @Intercept.Read("java.util.logging.LogManager.manager")
    public static Object manager(Object real) {
        return SettingCalls.own("log manager", real, OwnManager::new) instanceof OwnManager own ? own.get() : real;
    }

    /**
     * Creates the manager that the process's system property names. Like the JDK, falls back to the default manager.
     */
    private static LogManager newManager() {
        String name = System.getProperty("java.util.logging.manager");
        if (name != null) {
            try {
                return (LogManager) Thread.currentThread().getContextClassLoader().loadClass(name)
                        .getDeclaredConstructor().newInstance();
            } catch (ReflectiveOperationException | ClassCastException e) {
                System.err.println("cannot load the log manager " + name + ": " + e);
            }
        }
        return new LogManager() {};
    }

    @Intercept.Read("java.util.logging.Logger.global")
    public static Object globalLogger(Object real) {
        return SettingCalls.own("global logger", real, LoggingCalls::newGlobalLogger);
    }

    @Intercept.Read(value = "java.util.logging.Logger.global", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Object globalLoggerOfApplication(Object real) {
        return Logger.getGlobal();
    }

    /**
     * Creates a global logger with the private constructor, because the others ask for the manager, which in turn asks
     * for this logger.
     */
    private static Logger newGlobalLogger() {
        return Unsimulated.call(() -> {
            try {
                Constructor<Logger> constructor = Logger.class.getDeclaredConstructor(String.class);
                constructor.setAccessible(true);
                return constructor.newInstance(Logger.GLOBAL_LOGGER_NAME);
            } catch (ReflectiveOperationException e) {
                throw JdkRewriter.lacks("java.util.logging.Logger(String)");
            }
        });
    }

    /**
     * Protects a logger and its level from the real garbage collector. The manager itself holds only a weak reference.
     */
    @Intercept.BeforeBody("java.util.logging.LogManager.addLogger")
    public static void beforeAdding(Object manager, Object logger) {
        CollectorCalls.beforeReference(logger);
    }

    @Intercept.Read("java.util.logging.FileHandler.locks")
    public static Object lockedFiles(Object real) {
        return SettingCalls.own("locked log files", real, HashSet::new);
    }

    @Intercept.Read("java.util.logging.LogRecord.globalSequenceNumber")
    public static Object sequenceNumber(Object real) {
        return SettingCalls.own("log records", real, AtomicLong::new);
    }

    // ---- System.Logger ----

    public static boolean isForJdk(Object finder, String name, Module module) {
        return Instructions.isSimulated() && module != null && module.isNamed()
                && (module.getClassLoader() == null || module.getClassLoader() == ClassLoader.getPlatformClassLoader());
    }

    /** Returns a logger from the real manager, because the JDK keeps its loggers in fields that all processes share. */
    @Intercept.Body(value = FINDER + ".getLogger", when = "isForJdk")
    public static Object loggerOfJdk(Object finder, String name, Module module) {
        return Unsimulated.call(() -> ((System.LoggerFinder) finder).getLogger(name, module));
    }

    /** Replaces the JDK's cache of the application's loggers. */
    @Intercept.Body(FINDER + "$SharedLoggers.get")
    public static Object loggerOfApplication(Object cache, Function<String, Object> factory, String name) {
        Map<String, Object> loggers = SettingCalls.own("system loggers", new HashMap<>(), HashMap::new);
        if (!loggers.containsKey(name)) {
            loggers.put(name, factory.apply(name));
        }
        return loggers.get(name);
    }
}
