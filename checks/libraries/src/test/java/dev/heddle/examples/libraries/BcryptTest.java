package dev.heddle.examples.libraries;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.junit.Simulated;
import org.junit.jupiter.api.Test;
import org.mindrot.jbcrypt.BCrypt;

class BcryptTest {
    /** Without the cache, these logins take many minutes, and the test ends as one that hangs. */
    @Test
    @Simulated(executions = 2)
    void aRepeatedLoginIsCheapAndStillChecksThePassword() {
        String hash = BCrypt.hashpw("right", BCrypt.gensalt());
        assertNotEquals(hash, BCrypt.hashpw("right", BCrypt.gensalt()));
        for (int login = 0; login < 5_000; login++) {
            assertTrue(BCrypt.checkpw("right", hash));
            assertFalse(BCrypt.checkpw("wrong", hash));
        }
    }
}
