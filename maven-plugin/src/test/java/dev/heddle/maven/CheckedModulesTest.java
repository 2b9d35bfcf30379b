package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class CheckedModulesTest {
    private final CheckedModules modules = new CheckedModules();

    @Test
    void theLastModuleFailsIfNoneHasCheckedATest() {
        assertFalse(modules.noneAfter("model", false, 2));
        assertTrue(modules.noneAfter("service", false, 2));
    }

    @Test
    void oneModuleWithACheckedTestIsEnough() {
        assertFalse(modules.noneAfter("model", true, 2));
        assertFalse(modules.noneAfter("service", false, 2));
    }
}
