package dev.heddle.examples.existing.kits;

import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import org.junit.jupiter.api.Test;

/** Mockito's {@code after} repeats a successful verification, without sleeping, until the time is up. */
class LongVerification {
    @Test
    void isNeverCalled() {
        verify(mock(Runnable.class), after(15_000).never()).run();
    }
}
