package dev.heddle.libraries;

import java.util.concurrent.ForkJoinPool;
import scala.concurrent.ExecutionContextExecutor;

/**
 * A replacement for Scala's global execution context. Tasks go to the common pool of the calling thread's process. The
 * object has no state, because all processes share it.
 */
public final class GlobalContext implements ExecutionContextExecutor {
    public static final GlobalContext INSTANCE = new GlobalContext();

    private GlobalContext() {}

    @Override
    public void execute(Runnable task) {
        ForkJoinPool.commonPool().execute(task);
    }

    /** Prints the failure, as Scala's global context does. */
    @Override
    public void reportFailure(Throwable cause) {
        cause.printStackTrace();
    }
}
