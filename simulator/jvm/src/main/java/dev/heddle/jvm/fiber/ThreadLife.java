package dev.heddle.jvm.fiber;

/** The calls that the JVM makes on each new thread. Its frame is the last one on the stack of a fiber. */
record ThreadLife(Thread thread) implements Runnable {
    @Override
    @SuppressWarnings("DoNotCall") // The fiber stands in for the thread that start would create.
    public void run() {
        try {
            thread.run();
        } catch (Throwable uncaught) {
            ThreadInternals.dispatchUncaught(thread, uncaught);
        }
        ThreadInternals.exit(thread);
    }
}
