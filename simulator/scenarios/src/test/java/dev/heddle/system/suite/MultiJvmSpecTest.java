package dev.heddle.system.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MultiJvmSpecTest {
    private static final String PAIR = MultiJvmSpecTest.class.getName() + "$Pair";

    abstract static class PairMultiJvmBase {}

    static class PairMultiJvmNode1 extends PairMultiJvmBase {}

    static class PairMultiJvmController extends PairMultiJvmBase {}

    static class PairMultiJvmTest {}

    @Test
    void aSpecHasEachClassThatBeginsWithItsNameAndCanRun() {
        MultiJvmSpec spec = MultiJvmSpec.find(PAIR, getClass().getClassLoader()).orElseThrow();

        assertEquals(List.of(PAIR + "MultiJvmController", PAIR + "MultiJvmNode1"), spec.nodeClasses());
    }

    @Test
    void aSpecCanBeInAJar(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("specs.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("shop/JoinMultiJvmNode2a.class"));
            out.putNextEntry(new ZipEntry("shop/JoinMultiJvmNode1.class"));
        }

        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            assertEquals(List.of("shop.JoinMultiJvmNode1", "shop.JoinMultiJvmNode2a"),
                    MultiJvmSpec.find("shop.Join", loader).orElseThrow().nodeClasses());
        }
    }
}
