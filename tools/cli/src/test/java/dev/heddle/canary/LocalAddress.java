package dev.heddle.canary;

import java.net.URI;
import java.util.Objects;

/** Cannot be created if the locale of the machine has its own digits. */
public final class LocalAddress extends Canary {
    public LocalAddress() {
        super(() -> "hello");
        Objects.requireNonNull(
                URI.create(String.format(LocalDigits.localeOfMachine(), "akka://127.0.0.%d", 1)).getHost(), "the host");
    }
}
