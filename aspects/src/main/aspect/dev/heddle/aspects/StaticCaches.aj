package dev.heddle.aspects;

import com.typesafe.config.Config;
import dev.heddle.akka.runtime.ConfigCache;
import dev.heddle.akka.runtime.GlobalContext;
import dev.heddle.loading.Advises;
import java.util.concurrent.Callable;

/** Advice on objects that Scala and Typesafe Config create once for the whole JVM. */
public aspect StaticCaches {
    @Advises(value = "scala.concurrent.ExecutionContext$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*.global()) {
        return GlobalContext.INSTANCE;
    }

    /** In Scala 2.12, {@code Implicits.global} caches its result, so it needs its own advice. */
    @Advises(value = "scala.concurrent.ExecutionContext$Implicits$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*..*.global()) {
        return GlobalContext.INSTANCE;
    }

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
}
