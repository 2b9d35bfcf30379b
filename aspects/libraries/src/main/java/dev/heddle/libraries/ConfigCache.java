package dev.heddle.libraries;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.impl.ConfigImpl;
import dev.heddle.jvm.machine.StaticCalls;
import dev.heddle.jvm.thread.Carrier;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A replacement for Typesafe Config's cache, which holds one configuration for the whole JVM. This cache is keyed
 * by the system properties and the environment, which differ between processes.
 * A cache is needed because parsing Akka's defaults takes longer than an execution.
 */
public final class ConfigCache {
    private static final int MAX_ENTRIES = 200;
    private static final Map<Key, Config> KNOWN = new ConcurrentHashMap<>();

    private record Key(ClassLoader loader, String name, Map<Object, Object> properties, Object environment) {}

    private ConfigCache() {}

    /** Returns the system properties of the calling thread's process. */
    public static Config systemProperties() {
        return get(null, "system properties", () -> {
            Properties properties = new Properties();
            properties.putAll(StaticCalls.systemProperties());
            // The JDK has both java.version and java.version.date, which cannot both be paths.
            properties.keySet().removeIf(name -> name.toString().startsWith("java.version."));
            return ConfigFactory.parseProperties(
                    properties, ConfigParseOptions.defaults().setOriginDescription("system properties"));
        });
    }

    /**
     * Returns the environment variables of the calling thread's process.
     *
     * @param overrides true to return only the settings overridden by {@code CONFIG_FORCE_} variables
     */
    public static ConfigObject environment(boolean overrides) {
        String loader = overrides ? "loadEnvVariablesOverrides" : "loadEnvVariables";
        return get(null, loader, () -> {
            Method load = ConfigImpl.class.getDeclaredMethod(loader);
            load.setAccessible(true);
            return ((ConfigObject) load.invoke(null)).toConfig();
        }).root();
    }

    /** Returns a configuration for the current system properties, and computes it on first use. */
    public static Config get(ClassLoader loader, String name, Callable<Config> compute) {
        Properties properties = StaticCalls.systemProperties();
        Map<String, String> environment = System.getenv();
        return Carrier.withoutEffect(() -> {
            Key key = new Key(loader, name, new HashMap<>(properties), environment);
            Config known = KNOWN.get(key);
            if (known == null) {
                known = computed(compute);
                if (KNOWN.size() >= MAX_ENTRIES) {
                    KNOWN.clear();
                }
                KNOWN.put(key, known);
            }
            return known;
        });
    }

    private static Config computed(Callable<Config> compute) {
        try {
            return compute.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
