package dev.heddle.containers;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/** A test that must be skipped, because its fixture makes an assumption before it starts a singleton container. */
class SkipsInFixture {
    private static final class Singleton {
        static final GenericContainer<?> CACHE = new GenericContainer<>("redis:7");

        static {
            CACHE.start();
        }
    }

    @BeforeAll
    static void start() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable());
        Singleton.CACHE.getHost();
    }

    @Test
    void usesCache() {}
}
