package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.URL;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A user's build downloads only what it needs. This test's classpath has everything that a build can get: the plugin,
 * heddle-akka and heddle-pekko, with their dependencies.
 */
class DownloadsTest {
    private static URL find(String resource) {
        return DownloadsTest.class.getClassLoader().getResource(resource);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "dev/heddle/cli/", "dev/heddle/junit/", "dev/heddle/invariants/", "dev/heddle/invariants/raft/",
        "dev/heddle/akka/", "dev/heddle/pekko/"
    })
    void includeTheTools(String resource) {
        assertNotNull(find(resource));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "dev/heddle/examples/", "dev/heddle/raft/", "META-INF/heddle/jars/",
        "akka/actor/", "org/apache/pekko/actor/", "scala/"
    })
    void includeNeitherExamplesNorActorLibraries(String resource) {
        assertNull(find(resource));
    }
}
