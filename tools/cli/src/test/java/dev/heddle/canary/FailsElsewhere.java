package dev.heddle.canary;

/** Cannot be created in the forked JVMs of an audit. */
public final class FailsElsewhere extends Canary {
    public FailsElsewhere() {
        super(() -> "hello");
        if (System.getProperty("sun.java.command").contains("--record")) {
            throw new IllegalStateException("the wrong JVM");
        }
    }
}
