package dev.heddle.cli.targets;

import static org.junit.jupiter.api.Assertions.assertSame;

import dev.heddle.canary.WhichAkka;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.runner.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioSourceTest {
    private static final Path CLASSES = Path.of("target/test-classes");

    @TempDir
    private Path directory;

    private Path jar() throws IOException {
        Path jar = directory.resolve("canaries.jar");
        try (Stream<Path> classes = Files.list(CLASSES.resolve("dev/heddle/canary"));
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Path file : classes.sorted().toList()) {
                out.putNextEntry(new JarEntry("dev/heddle/canary/" + file.getFileName()));
                out.write(Files.readAllBytes(file));
            }
        }
        return jar;
    }

    @Test
    void allWorkersShareTheClassesOfAScenario() throws Exception {
        try (ScenarioSource source = new ScenarioSource(WhichAkka.class.getName(), List.of(jar()), List.of())) {
            TargetFactory own = source.forWorker();
            FutureTask<TargetFactory> other = new FutureTask<>(source::forWorker);
            Thread worker = new Thread(other);
            worker.start();
            worker.join();
            assertSame(own, other.get());
        }
    }
}
