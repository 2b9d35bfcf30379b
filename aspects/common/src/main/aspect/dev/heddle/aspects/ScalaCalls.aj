package dev.heddle.aspects;

import dev.heddle.libraries.GlobalContext;
import dev.heddle.loading.Advises;

/** Advice that gives each process its own global execution context. */
public aspect ScalaCalls {

    @Advises(value = "scala.concurrent.ExecutionContext$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*.global()) {
        return GlobalContext.INSTANCE;
    }

    /** In Scala 2.12, {@code Implicits.global} caches its result, so it needs its own advice. */
    @Advises(value = "scala.concurrent.ExecutionContext$Implicits$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*..*.global()) {
        return GlobalContext.INSTANCE;
    }
}
