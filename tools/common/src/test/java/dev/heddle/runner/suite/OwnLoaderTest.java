package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.embedded.EmbeddedSuite;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Heddle runs within a build tool that loads it through a class loader of its own kind, as sbt does. */
@Tag("long")
class OwnLoaderTest {
    @Test
    void testsRunIfHeddleIsNotOnTheClassPathOfTheJvm() throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), getClass().getName())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(output.contains("test=second, status=PASSED"), output);
    }

    /** Loads Heddle and a test again, and prints the test's verdicts. */
    public static void main(String[] arguments) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {}) {
            Thread.currentThread().setContextClassLoader(loader);
            UnaryOperator<String> noSettings = name -> null;
            System.out.println(loader.loadClass(EmbeddedSuite.class.getName())
                    .getMethod("simulate", Class.class, List.class, int.class, UnaryOperator.class)
                    .invoke(null, loader.loadClass("dev.heddle.awkward.InSequence"), List.of(), 1, noSettings));
        }
    }
}
