package dev.heddle.containers;

import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Two tests that must be skipped, because their fixture needs a missing image. */
@Testcontainers(disabledWithoutDocker = true)
class SkipsByAnnotation {
    @Container
    private static final GenericContainer<?> CACHE = new GenericContainer<>("redis:7");

    @Test
    void first() {
        CACHE.getHost();
    }

    @Test
    void second() {
        CACHE.getHost();
    }
}
