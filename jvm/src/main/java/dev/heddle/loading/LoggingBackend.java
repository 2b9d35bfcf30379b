package dev.heddle.loading;

import java.util.List;

/** The application's own backend of SLF4J, such as Logback. */
public final class LoggingBackend {
    /** The resources by which SLF4J 2 and SLF4J 1 find a backend. */
    static final List<String> MARKS =
            List.of("META-INF/services/org.slf4j.spi.SLF4JServiceProvider", "org/slf4j/impl/StaticLoggerBinder.class");

    private LoggingBackend() {}

    /** Returns true if the class path of a loader has a backend. */
    public static boolean isIn(ClassLoader loader) {
        return loader instanceof TargetClassLoader target && target.scopes().hasLoggingBackend;
    }
}
