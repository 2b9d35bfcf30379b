package dev.heddle.canary;

import javax.management.remote.JMXConnectionNotification;

/** Sends the real time, which it gets from a part of the JDK that Heddle does not control. */
public final class StartTime extends Canary {
    public StartTime() {
        super(() -> new JMXConnectionNotification("type", "source", "id", 0, null, null).getTimeStamp());
    }
}
