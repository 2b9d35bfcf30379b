package dev.heddle.cli.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.loading.BundledJars;
import dev.heddle.loading.TargetClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class CatalogTest {
    /** A program that loads the examples for itself. */
    private static final String NO_TARGET = "dev.heddle.examples.detector.Measurement";

    @Test
    void theExamplesHaveNoStaticStateSoThatWorkersCanShareTheirClasses() throws IOException {
        List<String> names = new ArrayList<>();
        for (Path jar : BundledJars.unpack("examples")) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class"))
                        .forEach(name -> names.add(name.replace(".class", "").replace('/', '.')));
            }
        }
        try (TargetClassPath examples = TargetClassPath.open(
                BundledJars.unpack("examples", BundledJars.AKKA), Catalog.class.getClassLoader())) {
            assertEquals(List.of(NO_TARGET),
                    names.stream().filter(name -> !SimulatedJvm.hasOnlyConstants(examples.load(name))).toList());
        }
    }
}
