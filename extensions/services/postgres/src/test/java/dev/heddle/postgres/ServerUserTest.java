package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.lockstep.PreloadedLibrary;
import dev.heddle.lockstep.ScratchSpace;
import dev.heddle.lockstep.ServerDirectory;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ServerUserTest {
    @Test
    void aUserIdWithoutAnEntryHasAName() throws IOException, InterruptedException {
        ScratchSpace space = new ScratchSpace(new PreloadedLibrary(DataDirectories.class, "commits.c"));
        try (ServerDirectory server = space.borrow()) {
            assertEquals("heddle", server.command(List.of("id", "-un", "424242")).start().inputReader().readLine());
        }
    }
}
