package dev.heddle.canary;

import java.util.Locale;

/** Sends a message with digits in the locale of the machine, which the system properties still name. */
public final class LocalDigits extends Canary {
    public LocalDigits() {
        super(() -> String.format(localeOfMachine(), "%d", 7));
    }

    static Locale localeOfMachine() {
        return Locale
                .forLanguageTag(System.getProperty("user.language") + "-" + System.getProperty("user.country", "US"));
    }
}
