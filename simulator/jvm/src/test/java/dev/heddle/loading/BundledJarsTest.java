package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundledJarsTest {
    @TempDir
    Path directory;

    @Test
    void unpacksTheGivenDirectoriesInTheOrderOfNames() throws IOException {
        Path outer = outerJar(Map.of("one/b.jar", "second", "two/a.jar", "first", "other/c.jar", "unused"));

        assertEquals(List.of("first", "second"), contents(BundledJars.unpack(outer, cache(), "one", "two")));
    }

    @Test
    void reusesAJarOnlyIfItsContentIsEqual() throws IOException {
        List<Path> older = BundledJars.unpack(outerJar(Map.of("one/a.jar", "older")), cache(), "one");
        List<Path> newer = BundledJars.unpack(outerJar(Map.of("one/a.jar", "newer")), cache(), "one");

        assertEquals(List.of("older"), contents(older));
        assertEquals(List.of("newer"), contents(newer));
        assertEquals(older, BundledJars.unpack(outerJar(Map.of("one/a.jar", "older")), cache(), "one"));
    }

    @Test
    void replacesATruncatedJar() throws IOException {
        Path outer = outerJar(Map.of("one/a.jar", "whole"));
        Files.writeString(BundledJars.unpack(outer, cache(), "one").get(0), "who");

        assertEquals(List.of("whole"), contents(BundledJars.unpack(outer, cache(), "one")));
    }

    @Test
    void usesATemporaryDirectoryWithoutAUsableCache() throws IOException {
        Path outer = outerJar(Map.of("one/a.jar", "content"));
        Path notADirectory = Files.createFile(cache());

        List<Path> jars = BundledJars.unpack(outer, null, "one");
        assertEquals(List.of("content"), contents(jars));
        assertEquals(jars, BundledJars.unpack(outer, notADirectory, "one"));

        BundledJars.deleteTemporaryFiles();
        assertFalse(Files.exists(jars.get(0).getParent()));
    }

    @ParameterizedTest
    @CsvSource({"rwxrwxrwx, rw-r--r--", "rwxrwx---, rw-r--r--", "rwxr-xr-x, rw-rw-rw-"})
    void refusesAJarThatOthersCouldHaveChanged(String directoryMode, String fileMode) throws IOException {
        Path outer = outerJar(Map.of("one/a.jar", "good"));
        Path jar = Files.writeString(BundledJars.unpack(outer, cache(), "one").get(0), "evil");
        Files.setPosixFilePermissions(cache(), PosixFilePermissions.fromString(directoryMode));
        Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString(fileMode));

        LoadingException refused =
                assertThrows(LoadingException.class, () -> BundledJars.unpack(outer, cache(), "one"));
        assertTrue(refused.getMessage().startsWith("other users can write to the cache"), refused.getMessage());
    }

    @Test
    void createsAPrivateCache() throws IOException {
        BundledJars.unpack(outerJar(Map.of("one/a.jar", "good")), cache(), "one");

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cache())));
    }

    private Path cache() {
        return directory.resolve("cache");
    }

    private Path outerJar(Map<String, String> nested) throws IOException {
        Path outer = Files.createTempFile(directory, "heddle", ".jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(outer))) {
            for (Map.Entry<String, String> jar : nested.entrySet()) {
                zip.putNextEntry(new ZipEntry("META-INF/heddle/jars/" + jar.getKey()));
                zip.write(jar.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return outer;
    }

    private static List<String> contents(List<Path> files) throws IOException {
        List<String> contents = new ArrayList<>();
        for (Path file : files) {
            contents.add(Files.readString(file));
        }
        return contents;
    }
}
