package dev.heddle.aspects;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.runtime.ConfigCache;
import dev.heddle.akka.runtime.GlobalContext;
import dev.heddle.loading.Advises;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Advice on the static state of Scala, Akka and Typesafe Config, and on work that each actor system repeats. */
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

    /** Replaces the counters of Scala objects. Their fields are static only from Scala 2.13 on. */
    @Advises(value = "akka.stream.impl.SeqActorNameImpl", method = {}, optional = true, countersIn = "akka.")
    Object around() : get(static AtomicInteger akka..*.*) || get(static AtomicLong akka..*.*)
            || (get(AtomicInteger *) || get(AtomicLong *)) && hasCounters() {
        return ActorHost.counters().copyOf((Number) proceed());
    }

    /** The classes that keep their counters in instance fields. */
    pointcut hasCounters() : within(akka..SeqActorNameImp*) || within(akka..ActorTestKit*)
            || within(akka.cluster.ddata..*Timestamp*) || within(akka.event.*Unsubscriber*) || within(akka..PoolId*)
            || within(akka.persistence.Eventsourced*) || within(akka..CurrentTime*) || within(akka..*WriterIdentity*)
            || within(akka.testkit.TestActorRef*) || within(akka.testkit.TestKit*);

    /** Each actor system checks all its settings against the defaults, although most of them are the defaults. */
    @Advises(value = "com.typesafe.config.impl.SimpleConfig", method = "checkValidObject", optional = true)
    void around(Object reference, Object value) :
            execution(void com.typesafe.config.impl.SimpleConfig.checkValidObject(..)) && args(*, reference, value, *) {
        if (reference != value) {
            proceed(reference, value);
        }
    }

    /** A part of a configuration that remembers its hash code. */
    public interface Hashed {}

    declare parents : com.typesafe.config.impl.SimpleConfigObject implements Hashed;

    private transient int Hashed.hash;

    /** Listing the settings in a part of a configuration hashes everything below that part, which never changes. */
    @Advises(value = "com.typesafe.config.impl.SimpleConfigObject", method = "hashCode", optional = true)
    int around(Hashed part) : execution(int com.typesafe.config.impl.SimpleConfigObject.hashCode()) && this(part) {
        if (part.hash == 0) {
            part.hash = proceed(part);
        }
        return part.hash;
    }

    /** Each actor system also merges its settings with the defaults, which they contain already. */
    @Advises(value = "com.typesafe.config.impl.SimpleConfigObject", method = "mergedWithObject", optional = true)
    Object around(ConfigObject own, Object fallback) :
            execution(* com.typesafe.config.impl.SimpleConfigObject.mergedWithObject(..)) && this(own)
            && args(fallback) {
        return own == fallback && own.toConfig().isResolved() ? own : proceed(own, fallback);
    }
}
