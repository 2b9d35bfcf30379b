package dev.heddle.cases;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of which only a filtered selection passes. */
class Tagged {
    @Test
    @Tag("quick")
    void adds() {}

    @Test
    @Tag("docker")
    void connects() {
        throw new IllegalStateException("there is no Docker");
    }
}
