package dev.heddle.containers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;

/** Containers with a file that Heddle cannot read, and must report as unsupported. */
@SuppressWarnings("deprecation")
class UnreadableFiles {
    @Test
    void scriptInLatin1() {
        Transferable script = Transferable.of("SELECT 'Köln'".getBytes(StandardCharsets.ISO_8859_1));
        new PostgreSQLContainer<>("postgres:15").withCopyToContainer(script, "/docker-entrypoint-initdb.d/a.sql")
                .start();
    }

    @Test
    void oversizedVariables() throws IOException {
        Path project = Files.createTempDirectory("project");
        Files.write(project.resolve(".env"), new byte[17 << 20]);
        String text = "services: {db: {image: 'postgres:15'}}";
        new ComposeContainer(Files.writeString(project.resolve("compose.yml"), text).toFile()).start();
    }
}
