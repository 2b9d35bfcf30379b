package dev.heddle.aspects;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import dev.heddle.libraries.ConfigCache;
import dev.heddle.loading.Advises;
import java.util.concurrent.Callable;

/** Advice on the static state of Typesafe Config, and on work that is repeated at every process start. */
public aspect ConfigCalls {

    @Advises(value = "com.typesafe.config.impl.ConfigImpl", method = "systemPropertiesAsConfig")
    Config around() : execution(Config com.typesafe.config.impl.ConfigImpl.systemPropertiesAsConfig()) {
        return ConfigCache.systemProperties();
    }

    @Advises(value = "com.typesafe.config.impl.ConfigImpl", method = "envVariablesAsConfigObject")
    Object around() : execution(* com.typesafe.config.impl.ConfigImpl.envVariables*AsConfigObject()) {
        return ConfigCache.environment(thisJoinPointStaticPart.getSignature().getName().contains("Overrides"));
    }

    @Advises(value = "com.typesafe.config.impl.ConfigImpl", method = "computeCachedConfig")
    Config around(ClassLoader loader, String name, Callable<Config> compute) :
            execution(Config com.typesafe.config.impl.ConfigImpl.computeCachedConfig(..))
            && args(loader, name, compute) {
        return ConfigCache.get(loader, name, compute);
    }

    /**
     * Skips validating a configuration subtree against itself. Each actor system validates its settings against the
     * defaults, and most settings are unchanged.
     */
    @Advises(value = "com.typesafe.config.impl.SimpleConfig", method = "checkValidObject", optional = true)
    void around(Object reference, Object value) :
            execution(void com.typesafe.config.impl.SimpleConfig.checkValidObject(..)) && args(*, reference, value, *) {
        if (reference != value) {
            proceed(reference, value);
        }
    }

    /** A configuration subtree that caches its hash code. */
    public interface Hashed {}

    declare parents : com.typesafe.config.impl.SimpleConfigObject implements Hashed;

    private transient int Hashed.hash;

    /**
     * Caches the hash code. Listing the settings in a subtree hashes the whole subtree, which
     * never changes.
     */
    @Advises(value = "com.typesafe.config.impl.SimpleConfigObject", method = "hashCode", optional = true)
    int around(Hashed part) : execution(int com.typesafe.config.impl.SimpleConfigObject.hashCode()) && this(part) {
        if (part.hash == 0) {
            part.hash = proceed(part);
        }
        return part.hash;
    }

    /**
     * Skips merging an object with itself. Each actor system merges its settings with the defaults, which they
     * already contain.
     */
    @Advises(value = "com.typesafe.config.impl.SimpleConfigObject", method = "mergedWithObject", optional = true)
    Object around(ConfigObject own, Object fallback) :
            execution(* com.typesafe.config.impl.SimpleConfigObject.mergedWithObject(..)) && this(own)
            && args(fallback) {
        return own == fallback && own.toConfig().isResolved() ? own : proceed(own, fallback);
    }
}
