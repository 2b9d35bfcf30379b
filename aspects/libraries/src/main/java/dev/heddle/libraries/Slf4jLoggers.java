package dev.heddle.libraries;

import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.loading.TargetClassPath;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * SLF4J loggers that write to the running execution's log.
 *
 * <p>They are proxies, because the application brings its own SLF4J (1.7 or 2). Their level is always
 * {@code INFO}. If the level depended on whether a log is recorded, a replay could differ from the original execution.
 */
public final class Slf4jLoggers {
    private static final ClassValue<Object> FACTORIES = new ClassValue<>() {
        @Override
        protected Object computeValue(Class<?> loggerFactory) {
            return newFactory(loggerFactory.getClassLoader());
        }
    };

    private Slf4jLoggers() {}

    /**
     * Returns true if the calling code logs to the application's own backend, which each process starts for itself.
     * Nodes that share a JVM skip the backend, because starting it would take longer than a whole execution.
     */
    public static boolean usesBackend() {
        Carrier carrier = Carrier.current();
        if (!TargetClassPath.hasLoggingBackend(Slf4jLoggers.class.getClassLoader())) {
            return false;
        }
        if (carrier == null) {
            return true;
        }
        if (carrier.runsSharedInitializer()) {
            return false;
        }
        boolean hasOwnJvm = SimulatedProcess.of(carrier).environment() != null;
        return hasOwnJvm;
    }

    /** Returns the {@code ILoggerFactory} for the copy of SLF4J that contains this {@code LoggerFactory}. */
    public static Object factory(Class<?> loggerFactory) {
        return FACTORIES.get(loggerFactory);
    }

    /**
     * Returns a new {@code SLF4JServiceProvider} for the copy of SLF4J 2 that contains this {@code LoggerFactory}.
     *
     * <p>Only SLF4J's own package can reach a provider. It asks once for the marker factory and the MDC adapter, and
     * keeps them in static fields. They are not cached here, because their contents would then outlive those fields.
     */
    public static Object provider(Class<?> loggerFactory) {
        ClassLoader loader = loggerFactory.getClassLoader();
        return proxy(loader, "org.slf4j.spi.SLF4JServiceProvider", "Heddle",
                (provider, method, arguments) -> switch (method.getName()) {
                    case "getLoggerFactory" -> factory(loggerFactory);
                    case "getMarkerFactory" -> newInstance("org.slf4j.helpers.BasicMarkerFactory", loader);
                    case "getMDCAdapter" -> newInstance("org.slf4j.helpers.BasicMDCAdapter", loader);
                    default -> null;
                });
    }

    private static Object newInstance(String type, ClassLoader loader) throws ReflectiveOperationException {
        return Class.forName(type, true, loader).getConstructor().newInstance();
    }

    private static Object newFactory(ClassLoader loader) {
        Map<Object, Object> loggers = new ConcurrentHashMap<>();
        return proxy(loader, "org.slf4j.ILoggerFactory", "Heddle's loggers", (factory, method, arguments) -> {
            Object name = arguments[0];
            return loggers.computeIfAbsent(name, key -> newLogger(loader, name));
        });
    }

    private static Object newLogger(ClassLoader loader, Object name) {
        return proxy(loader, "org.slf4j.Logger", name,
                (logger, method, arguments) -> callLogger(logger, name, method, arguments));
    }

    private static Object proxy(ClassLoader loader, String type, Object name, InvocationHandler handler) {
        try {
            return Proxy.newProxyInstance(loader, new Class<?>[] {Class.forName(type, false, loader)},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "toString" -> name.toString();
                        case "hashCode" -> name.hashCode();
                        case "equals" -> proxy == arguments[0];
                        default -> handler.invoke(proxy, method, arguments);
                    });
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Implements the dozens of methods of a {@code Logger}, which fall into three groups by their return type. */
    private static Object callLogger(Object logger, Object name, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(logger, method, arguments);
        }
        if (method.getReturnType() == boolean.class) {
            // A method such as isInfoEnabled.
            return !method.getName().equals("isDebugEnabled") && !method.getName().equals("isTraceEnabled");
        }
        if (method.getReturnType() == void.class) {
            // A method such as info.
            log(method, arguments);
            return null;
        }
        // Only getName is left.
        return name;
    }

    private static void log(Method method, Object[] arguments) {
        ApplicationLog log = ApplicationLog.current();
        String level = method.getName().toUpperCase(Locale.ROOT);
        boolean isProblem = level.equals("ERROR") || level.equals("WARN");
        if (log == null) {
            return;
        }
        // Warnings and errors can decide a check, so they count even if no log is recorded.
        if (!isProblem && !log.recording()) {
            return;
        }
        if (level.equals("DEBUG") || level.equals("TRACE")) {
            return;
        }
        FormattingTuple formatted = Carrier.withoutEffect(() -> format(method, arguments));
        log.add(level, String.valueOf(formatted.getMessage()), formatted.getThrowable());
    }

    private static FormattingTuple format(Method method, Object[] arguments) {
        // The message is the first parameter, or follows a marker; the last parameter may be an array.
        int messageIndex = method.getParameterTypes()[0] == String.class ? 0 : 1;
        Object last = arguments[arguments.length - 1];
        Object[] values = method.isVarArgs()
                ? (Object[]) last
                : Arrays.copyOfRange(arguments, messageIndex + 1, arguments.length);
        return MessageFormatter.arrayFormat((String) arguments[messageIndex], values);
    }
}
