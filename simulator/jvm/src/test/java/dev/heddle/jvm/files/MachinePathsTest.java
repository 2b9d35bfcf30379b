package dev.heddle.jvm.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a directory that is laid out like the root of a Mac. */
class MachinePathsTest {
    private Path root;
    private MachinePaths paths;

    @BeforeEach
    void createRoot(@TempDir Path directory) throws IOException {
        root = directory.toRealPath();
        for (String name : List.of("etc", "tmp", "var")) {
            Files.createDirectories(root.resolve("private").resolve(name));
            Files.createSymbolicLink(root.resolve(name), Path.of("private", name));
        }
        Path temporary = Files.createDirectories(root.resolve("var/folders/ab/T"));
        paths = new MachinePaths(root, root.resolve("private/tmp/project"), temporary);
    }

    @Test
    void directoriesAreRecognizedBehindTheirLinks() {
        assertTrue(paths.holdsSettings(root.resolve("private/etc")));
        assertTrue(paths.isTemporary(root.resolve("private/tmp")));
        assertTrue(paths.isTemporary(root.resolve("private/var/folders/ab/T")));
        assertFalse(paths.isTemporary(root.resolve("private/var")));
    }

    @ParameterizedTest
    @CsvSource({
        "private/etc/hosts,                /etc/hosts",
        "private/tmp,                      /tmp",
        "private/tmp/lock,                 /tmp/lock",
        "private/tmp/project/data/log,     data/log",
        "private/var/folders/ab/T/upload,  /tmp/upload",
        "private/var/folders/ab/Trash,     /var/folders/ab/Trash",
        "private/var/lib/counter,          /var/lib/counter"})
    void pathsAreShownAsOnLinux(String real, String shown) {
        assertEquals(shown, paths.shown(root.resolve(real).toString()));
    }
}
