package dev.heddle.jvm.thread;

import java.util.concurrent.ThreadPoolExecutor;

/** The association between an application thread and the JDK pool that it may belong to. */
public final class ExecutorMembership {
    private ThreadPoolExecutor pool;
    private boolean feedsPool;

    ExecutorMembership() {}

    /** Returns the thread's pool, or null. */
    public ThreadPoolExecutor pool() {
        return pool;
    }

    public void join(ThreadPoolExecutor executor) {
        pool = executor;
    }

    /** Records that the thread has finished a task, and asks for the next one. */
    public void endTask() {
        feedsPool = false;
    }

    /** Records that the thread submits a task to any executor. */
    public void submitTo(Object executor) {
        if (executor == pool) {
            feedsPool = true;
        }
    }

    /** Returns true if the thread's current task has submitted another task to its own pool. */
    boolean feedsPool() {
        return feedsPool;
    }
}
