package dev.heddle.containers;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/** Two tests that must be skipped, and three that must stay unsupported. */
class SkipsByAssumption {
    private static final boolean HAS_DOCKER = DockerClientFactory.instance().isDockerAvailable();

    @Test
    void assumes() {
        assumeTrue(HAS_DOCKER);
        new GenericContainer<>("redis:7").start();
    }

    @Test
    void assumesAndRunsTheCommandLine() throws IOException {
        assumeTrue(HAS_DOCKER);
        new ProcessBuilder("docker", "compose", "up").start();
    }

    @Test
    void assumesNothing() {
        new GenericContainer<>("redis:7").start();
    }

    @Test
    void fallsBack() {
        if (HAS_DOCKER) {
            new GenericContainer<>("redis:7").start();
        }
    }

    @Test
    void lacksNoImage() {
        assumeTrue(HAS_DOCKER);
        DockerClientFactory.instance().client().pauseContainerCmd("1");
    }
}
