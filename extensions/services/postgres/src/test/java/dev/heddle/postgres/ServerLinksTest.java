package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.lockstep.DataImage;
import dev.heddle.lockstep.PreloadedLibrary;
import dev.heddle.lockstep.ScratchSpace;
import dev.heddle.lockstep.ServerDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under root, any process of the server's user can put a link into the server's directory. */
@Tag("long")
class ServerLinksTest {
    private static ScratchSpace space;

    @TempDir
    private Path elsewhere;
    private Path secret;
    private ServerDirectory server;
    private Path data;

    @BeforeAll
    static void createSpace() throws IOException, InterruptedException {
        space = new ScratchSpace(new PreloadedLibrary(DataDirectories.class, "commits.c"));
    }

    @BeforeEach
    void borrowDirectory() throws IOException {
        secret = Files.writeString(elsewhere.resolve("secret"), "only for root");
        server = space.borrow();
        data = server.path().resolve(ServerDirectory.DATA);
    }

    @Test
    void aLinkedFileIsNeitherReadNorTouched() throws IOException {
        FileTime before = Files.getLastModifiedTime(secret);
        Files.createSymbolicLink(data.resolve("stolen"), secret);

        String message = assertThrows(IOException.class, server::save).getMessage();

        assertTrue(message.contains("stolen is a symbolic link"), message);
        assertEquals(before, Files.getLastModifiedTime(secret));
    }

    @Test
    void aLinkedDataDirectoryIsNotWrittenTo() throws IOException {
        Files.delete(data);
        Files.createSymbolicLink(data, elsewhere);

        assertThrows(IOException.class, () -> server.restore(DataImage.EMPTY.with("planted", "text")));

        assertArrayEquals(new String[] {"secret"}, elsewhere.toFile().list());
    }

    @Test
    void restoringReplacesALinkAndKeepsItsTarget() throws IOException {
        Path table = Files.writeString(Files.createDirectory(data.resolve("base")).resolve("table"), "rows");
        DataImage image = server.save();
        Files.move(data.resolve("base"), data.resolve("moved"));
        Files.createSymbolicLink(data.resolve("base"), elsewhere);

        server.restore(image);

        assertEquals("rows", Files.readString(table));
        assertArrayEquals(new String[] {"base"}, data.toFile().list());
        assertArrayEquals(new String[] {"secret"}, elsewhere.toFile().list());
    }
}
