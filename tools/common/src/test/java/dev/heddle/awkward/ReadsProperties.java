package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests whose results depend on system properties. */
class ReadsProperties {
    @Test
    void isUndisturbed() {
        assertFalse(Boolean.getBoolean("disturbed"));
    }

    @Test
    void seesItsClassPath() {
        assertTrue(System.getProperty("java.class.path").endsWith("only-for-tests"));
    }
}
