package dev.heddle.canary;


/** Reads the clock by reflection, which bypasses the advice, and sends the value. */
public final class ReflectiveClock extends Canary {
    public ReflectiveClock() {
        super(ReflectiveClock::now);
    }

    private static Object now() {
        try {
            return System.class.getMethod("nanoTime").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
