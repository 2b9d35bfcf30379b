package dev.heddle.jdbc;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.world.error.HookError;
import org.junit.jupiter.api.Test;

class H2ServerTest {
    @Test
    void anOldVersionIsRejectedByName() {
        HookError error = assertThrows(HookError.class, () -> H2Server.requireSupported(1, 4));

        assertTrue(error.getMessage().contains("does not support H2 1.4"), error::getMessage);
    }
}
