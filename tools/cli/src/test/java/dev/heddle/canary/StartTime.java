package dev.heddle.canary;

import java.lang.management.ManagementFactory;

/** Sends the real time at which the JVM started. */
public final class StartTime extends Canary {
    public StartTime() {
        super(() -> ManagementFactory.getRuntimeMXBean().getStartTime());
    }
}
