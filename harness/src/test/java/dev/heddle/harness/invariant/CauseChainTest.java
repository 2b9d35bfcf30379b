package dev.heddle.harness.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class CauseChainTest {
    @Test
    void namesEachCause() {
        Throwable thrown = new IllegalStateException("no rows", new IOException("reset"));
        assertEquals(", caused by java.io.IOException: reset", CauseChain.causes(thrown, Throwable::toString));
    }

    @Test
    void aMissingClassReadsTheSameAtTheFirstAttemptAndLater() {
        Throwable later = new NoClassDefFoundError("a/B");
        Throwable first = new NoClassDefFoundError("a/B").initCause(new ClassNotFoundException("a.B"));
        assertEquals(CauseChain.causes(later, Throwable::toString), CauseChain.causes(first, Throwable::toString));
    }
}
