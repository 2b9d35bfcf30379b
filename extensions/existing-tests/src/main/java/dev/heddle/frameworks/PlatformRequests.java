package dev.heddle.frameworks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.EngineDiscoveryListener;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.SelectorResolutionResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * Creates requests for a JUnit Platform engine. Most versions have added methods or parameters to them, so
 * this class uses proxies and reflection.
 */
final class PlatformRequests {
    /** The settings that override the user's: the tests in a class run sequentially. */
    private static final Map<String, String> FIXED = Map.of("junit.jupiter.execution.parallel.enabled", "false");

    private final ClassLoader loader;
    private final Properties file = new Properties();
    private final ConfigurationParameters parameters;

    PlatformRequests(ClassLoader loader) {
        this.loader = loader;
        try (InputStream in = loader.getResourceAsStream("junit-platform.properties")) {
            if (in != null) {
                file.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read junit-platform.properties", e);
        }
        parameters = proxy(ConfigurationParameters.class, (method, arguments) -> switch (method.getName()) {
            case "get" -> parameter((String) arguments[0]);
            case "getBoolean" -> parameter((String) arguments[0]).map(Boolean::parseBoolean);
            case "size" -> file.size();
            default -> file.stringPropertyNames();
        });
    }

    private Optional<String> parameter(String key) {
        return Optional.ofNullable(FIXED.getOrDefault(key, System.getProperty(key, file.getProperty(key))));
    }

    EngineDiscoveryRequest discovery(Class<?> type) {
        List<Object> selectors = List.of(DiscoverySelectors.selectClass(type));
        return proxy(EngineDiscoveryRequest.class, (method, arguments) -> switch (method.getName()) {
            case "getSelectorsByType" -> selectors.stream().filter(((Class<?>) arguments[0])::isInstance).toList();
            case "getFiltersByType" -> List.of();
            default -> parameters;
        });
    }

    ExecutionRequest execution(TestDescriptor root, EngineExecutionListener listener) {
        Method create = Stream.of(ExecutionRequest.class.getMethods())
                .filter(method -> method.getName().equals("create"))
                .max(Comparator.comparingInt(Executable::getParameterCount)).orElse(null);
        try {
            List<Object> arguments = new ArrayList<>(List.of(root, listener, parameters));
            if (create == null) {
                // Before JUnit Platform 1.9, there is no factory method, so use the constructor.
                return ExecutionRequest.class.getConstructor(
                        TestDescriptor.class, EngineExecutionListener.class, ConfigurationParameters.class)
                        .newInstance(arguments.toArray());
            }
            for (int i = arguments.size(); i < create.getParameterCount(); i++) {
                arguments.add(argument(create.getParameterTypes()[i]));
            }
            return (ExecutionRequest) create.invoke(null, arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of the JUnit Platform is not supported: " + create, e);
        }
    }

    /**
     * Returns an argument of the given type: a request-scoped store, a disabled cancellation token, or an output
     * directory provider.
     */
    private Object argument(Class<?> type) throws ReflectiveOperationException {
        if (type.getSimpleName().equals("NamespacedHierarchicalStore")) {
            Constructor<?> withParent = type.getConstructor(type);
            return withParent.newInstance(withParent.newInstance((Object) null));
        } else if (type.getSimpleName().equals("CancellationToken")) {
            return type.getMethod("disabled").invoke(null);
        }
        return outputDirectories(type);
    }

    private Object outputDirectories(Class<?> type) {
        return proxy(type, (method, arguments) -> Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Returns a proxy that keeps the default methods of an interface, except those that only throw. */
    private <T> T proxy(Class<T> type, BiFunction<Method, Object[], Object> abstractMethods) {
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().startsWith("getOutputDirectory")) {
                return outputDirectories(method.getReturnType());
            } else if (method.getName().equals("getDiscoveryListener")) {
                return new DiscoveryFailures();
            } else if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> 0;
                case "toString" -> type.getSimpleName();
                default -> abstractMethods.apply(method, arguments);
            };
        }));
    }

    /** The listener that throws the errors of a discovery. By default, such a class would seem to have no tests. */
    private static final class DiscoveryFailures implements EngineDiscoveryListener {
        @Override
        public void selectorProcessed(UniqueId engine, DiscoverySelector selector, SelectorResolutionResult result) {
            result.getThrowable().ifPresent(cause -> {
                throw new LinkageError("JUnit cannot discover the tests: " + cause
                        + "; check the classpath for missing jars and conflicting versions", cause);
            });
        }
    }
}
