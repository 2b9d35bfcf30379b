package dev.heddle.runner.process;

import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Terminates a child JVM whose parent was killed before it could stop the child. */
public final class ParentProcess {
    /** The environment variable that holds the parent's process id. */
    private static final String VARIABLE = "HEDDLE_PARENT_PID";

    private static final long POLL_NANOS = 500_000_000L;

    private ParentProcess() {}

    /** Makes a child JVM exit if this one is killed. */
    static void bindToThisJvm(ProcessBuilder child) {
        child.environment().put(VARIABLE, Long.toString(ProcessHandle.current().pid()));
    }

    /** If Heddle started this JVM, kills this JVM's children and runs an action when the parent exits. */
    public static void onEnd(Runnable halt) {
        String pid = System.getenv(VARIABLE);
        if (pid == null) {
            return;
        }
        Thread watcher = new Thread(() -> {
            Optional<ProcessHandle> parent = ProcessHandle.of(Long.parseLong(pid));
            while (parent.filter(ProcessHandle::isAlive).isPresent()) {
                LockSupport.parkNanos(POLL_NANOS);
            }
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            halt.run();
        }, "heddle-parent");
        watcher.setDaemon(true);
        watcher.start();
    }
}
