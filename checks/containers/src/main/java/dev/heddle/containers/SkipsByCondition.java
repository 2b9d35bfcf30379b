package dev.heddle.containers;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.junit.jupiter.EnabledIfDockerAvailable;

/** Three tests that must be skipped, and one that must pass. */
@EnabledIfDockerAvailable
class SkipsByCondition {
    @RepeatedTest(2)
    void image() {
        new GenericContainer<>("mongo:7").start();
    }

    @Test
    void dockerfile() {
        new GenericContainer<>(new ImageFromDockerfile()).start();
    }

    @Test
    void needsNoImage() {}
}
