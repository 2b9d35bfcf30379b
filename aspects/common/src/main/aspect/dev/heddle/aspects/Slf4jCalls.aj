package dev.heddle.aspects;

import dev.heddle.libraries.Slf4jLoggers;
import dev.heddle.loading.Advises;

/** Advice that adds the log of SLF4J to the record of the execution instead of printing it. */
public aspect Slf4jCalls {

    /** Replaces the factory of all loggers. The application's own backend starts only in processes and tests. */
    @Advises(value = "org.slf4j.LoggerFactory", method = "getILoggerFactory")
    Object around() : execution(* org.slf4j.LoggerFactory.getILoggerFactory()) {
        return Slf4jLoggers.usesBackend()
                ? proceed()
                : Slf4jLoggers.factory(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }

    /** Replaces the provider, which SLF4J 2 asks for markers and the diagnostic context. */
    @Advises(value = "org.slf4j.LoggerFactory", method = "getProvider",
            ifPresent = "org.slf4j.spi.SLF4JServiceProvider")
    Object around() : execution(* org.slf4j.LoggerFactory.getProvider()) {
        return Slf4jLoggers.usesBackend()
                ? proceed()
                : Slf4jLoggers.provider(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }
}
