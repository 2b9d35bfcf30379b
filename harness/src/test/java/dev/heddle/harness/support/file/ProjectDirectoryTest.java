package dev.heddle.harness.support.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void aProjectIsARepositoryOrElseAWholeBuild() throws IOException {
        Path sources = Files.createDirectories(directory.resolve("shop/web/src"));
        assertEquals(sources, ProjectDirectory.around(sources).root());

        Files.createFile(directory.resolve("shop/pom.xml"));
        Files.createFile(directory.resolve("shop/web/pom.xml"));
        assertEquals(directory.resolve("shop"), ProjectDirectory.around(sources).root());

        Files.createDirectory(directory.resolve(".git"));
        assertEquals(directory, ProjectDirectory.around(sources).root());
    }

    @Test
    void onlyTheRealPathCounts() throws IOException {
        Path root = Files.createDirectory(directory.resolve("shop"));
        Files.createSymbolicLink(root.resolve("out"), Files.createDirectory(directory.resolve("shop-2")));
        Files.createSymbolicLink(root.resolve("in"), root);
        ProjectDirectory project = new ProjectDirectory(Files.createSymbolicLink(directory.resolve("link"), root));

        assertTrue(project.contains(root.resolve("in/new/file")));
        assertFalse(project.contains(root.resolve("out/new/file")));
        assertFalse(project.contains(root.resolve("out/../file")));
        assertFalse(project.contains(root.resolve("new/../../file")));
    }
}
