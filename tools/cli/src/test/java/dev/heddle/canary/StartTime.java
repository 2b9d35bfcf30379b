package dev.heddle.canary;

import java.lang.management.ManagementFactory;

/** Sends the real time, which it reads by reflection. */
public final class StartTime extends Canary {
    public StartTime() {
        super(StartTime::realMillis);
    }

    private static Object realMillis() {
        try {
            return System.class.getMethod("currentTimeMillis").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
