package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.loading.TargetClassPath;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoaderHashTest {
    private static int hashOfNewLoader() {
        List<Path> path = List.of(Path.of("target/test-classes"));
        try (TargetClassPath classes = TargetClassPath.open(path, LoaderHashTest.class.getClassLoader())) {
            return System.identityHashCode(classes.loader());
        }
    }

    /** Tomcat's connection pool names a thread after this hash, and schedules name threads. */
    @Test
    void theLoaderOfTheApplicationAlwaysHasTheSameHash() {
        assertEquals(hashOfNewLoader(), hashOfNewLoader());
    }
}
