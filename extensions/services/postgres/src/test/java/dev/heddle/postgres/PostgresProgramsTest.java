package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.world.error.HookError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresProgramsTest {
    @TempDir
    private Path parent;

    private String install(int major) throws IOException {
        Path directory = Files.createDirectories(parent.resolve(major + "/bin"));
        for (String program : List.of("postgres", "initdb", "psql")) {
            assertTrue(Files
                    .writeString(directory.resolve(program), "#!/bin/sh\necho 'postgres (PostgreSQL) " + major + ".1'")
                    .toFile().setExecutable(true));
        }
        return directory.toString();
    }

    private int found(Map<String, String> environment) {
        return PostgresPrograms.find("Linux", environment, List.of(parent)).majorVersion();
    }

    @Test
    void prefersTheSettingToThePathAndThePathToTheNewest() throws IOException {
        install(17);
        assertEquals(15, found(Map.of(PostgresPrograms.VARIABLE, install(15), "PATH", install(16))));
        assertEquals(16, found(Map.of("PATH", install(16))));
        assertEquals(17, found(Map.of("PATH", install(14))));
    }

    @Test
    void pointsAMacToTheContainerEvenIfItHasAServer() throws IOException {
        Map<String, String> environment = Map.of("PATH", install(17));
        String message = assertThrows(HookError.class,
                () -> PostgresPrograms.find("Mac OS X", environment, List.of(parent))).getMessage();
        assertTrue(message.contains("use the Dockerfile or the dev container"), message);
    }

    @Test
    void namesTheCommandThatInstallsAServer() {
        assertTrue(assertThrows(HookError.class, () -> found(Map.of())).getMessage().contains("run 'sudo "));
    }
}
