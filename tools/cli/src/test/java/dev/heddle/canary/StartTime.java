package dev.heddle.canary;

import javax.management.MBeanServerDelegate;

/** Sends the real time, which it gets from a part of the JDK that Heddle does not control. */
public final class StartTime extends Canary {
    public StartTime() {
        super(() -> Long.valueOf(new MBeanServerDelegate().getMBeanServerId().replaceFirst(".*_", "")));
    }
}
