package dev.heddle.akka;

import dev.heddle.harness.random.Mix64;

/**
 * Tracks infrastructure work: the extensions and system actors that Akka creates on first use. This work is attributed
 * to no node, so that reused and new actor systems behave alike.
 */
final class Infrastructure {
    private final boolean shared;
    private int depth;
    private long draws;
    private boolean touched;

    /** @param shared true if several nodes share the system; otherwise all work belongs to the system's node */
    Infrastructure(boolean shared) {
        this.shared = shared;
    }

    void begin() {
        depth += shared ? 1 : 0;
    }

    void end() {
        depth -= shared ? 1 : 0;
    }

    /** Suspends infrastructure work while a node's actor runs. Returns the depth for {@link #resume}. */
    int suspend() {
        int suspended = depth;
        depth = 0;
        return suspended;
    }

    void resume(int suspended) {
        depth = suspended;
    }

    boolean active() {
        return depth > 0;
    }

    long draw() {
        return Mix64.mix(++draws);
    }

    /** Records that the execution left state in the system: one of Akka's own actors, or an unfinished extension. */
    void touched() {
        touched = true;
    }

    /** Returns true if a later execution could tell this system from a new one. */
    boolean isTouched() {
        return touched;
    }
}
