package dev.heddle.akka.jdk;

import scala.concurrent.ExecutionContextExecutor;

/**
 * Replaces Scala's global execution context. Tasks go to the calling thread's controller. The object has no state,
 * because applications keep it in static fields.
 */
public final class GlobalContext implements ExecutionContextExecutor {
    public static final GlobalContext INSTANCE = new GlobalContext();

    private GlobalContext() {}

    @Override
    public void execute(Runnable task) {
        Stages.defaultExecutor().execute(task);
    }

    /** Prints the failure, as Scala's global context does. */
    @Override
    public void reportFailure(Throwable cause) {
        cause.printStackTrace();
    }
}
