package dev.heddle.harness.run;

/** The end of an execution whose result is no longer needed. Its coordinator can run further executions. */
public final class ExecutionCancelled extends RuntimeException {

    private static final long serialVersionUID = 1;

    ExecutionCancelled() {
        super("the execution was cancelled");
    }
}
