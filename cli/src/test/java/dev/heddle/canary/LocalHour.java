package dev.heddle.canary;

import java.util.Date;

/** Sends a message with the hour in the default time zone. */
public final class LocalHour extends Canary {
    public LocalHour() {
        super(() -> new Date(0).toString());
    }
}
