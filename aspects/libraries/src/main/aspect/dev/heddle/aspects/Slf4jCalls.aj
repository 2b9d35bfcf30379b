package dev.heddle.aspects;

import dev.heddle.libraries.Slf4jLoggers;
import dev.heddle.loading.Advises;

/** Advice that adds SLF4J output to the execution record instead of printing it. */
public aspect Slf4jCalls {

    /** Replaces the logger factory. The application's own backend starts only in processes and tests. */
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
