package dev.heddle.canary;

import java.util.Locale;

/** Sends a message with digits in the locale that the system properties name. */
public final class LocalDigits extends Canary {
    public LocalDigits() {
        super(() -> String.format(localeOfMachine(), "%d", 7));
    }

    private static Locale localeOfMachine() {
        return Locale
                .forLanguageTag(System.getProperty("user.language") + "-" + System.getProperty("user.country", "US"));
    }
}
