package dev.heddle.frameworks;

import org.junit.jupiter.api.Test;

/** Tests whose methods {@link InstalledFrameworksTest} renames before it loads the class. */
class Backticks {
    @Test
    void pops__empty_() {}

    @Test
    void _1_is_fixed() {}
}
