package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.maven.CheckedModules.End;
import org.junit.jupiter.api.Test;

class CheckedModulesTest {
    private final CheckedModules modules = new CheckedModules();

    @Test
    void theLastModuleFailsIfNoneHasCheckedATest() {
        assertFalse(modules.noneAfter("model", End.UNCHECKED, 2));
        assertTrue(modules.noneAfter("service", End.UNCHECKED, 2));
    }

    @Test
    void oneModuleWithACheckedTestIsEnough() {
        assertFalse(modules.noneAfter("model", End.CHECKED, 2));
        assertFalse(modules.noneAfter("service", End.UNCHECKED, 2));
    }

    @Test
    void aSkippedModuleHasEndedButNeedsNoCheck() {
        assertFalse(modules.noneAfter("model", End.SKIPPED, 1));
        assertTrue(modules.noneAfter("service", End.UNCHECKED, 2));
    }
}
