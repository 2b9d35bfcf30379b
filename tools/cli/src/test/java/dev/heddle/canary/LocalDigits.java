package dev.heddle.canary;

/** Sends a message with digits in the default locale. */
public final class LocalDigits extends Canary {
    public LocalDigits() {
        super(() -> String.format("%d", 7));
    }
}
