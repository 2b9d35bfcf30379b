package dev.heddle.loading;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Classpaths for the class loading tests. */
final class TestClassPath {

    private static final Path BUILD = Path.of(System.getProperty("basedir", "."), "target");

    private TestClassPath() {}

    /** Returns the newest supported Akka, taken from this test's classpath. */
    static List<Path> newestAkka() {
        return Stream.of(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                .split(File.pathSeparator))
                .map(Path::of)
                .filter(path -> path.getFileName().toString().matches("(akka-actor_|scala-|config-).*\\.jar"))
                .toList();
    }

    /** Returns the oldest supported Akka, on Scala 2.12. */
    static List<Path> oldestAkka() throws IOException {
        try (Stream<Path> jars = Files.list(BUILD.resolve("oldest"))) {
            return jars.sorted().toList();
        }
    }

    static Path testClasses() {
        return BUILD.resolve("test-classes");
    }

    static List<Path> withTestClasses(List<Path> akka) {
        return Stream.concat(Stream.of(testClasses()), akka.stream()).toList();
    }

    static TargetClassPath open(List<Path> classPath) {
        return TargetClassPath.open(classPath, TestClassPath.class.getClassLoader());
    }
}
