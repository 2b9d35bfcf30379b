package dev.heddle.cases;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** A test of a user that skips itself, which {@code TestCommandTest} runs. The build does not run this class itself. */
class OnlySkipped {
    @Test
    void needsADatabase() {
        Assumptions.abort("there is no database");
    }
}
