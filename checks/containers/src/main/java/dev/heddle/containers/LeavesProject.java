package dev.heddle.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;

/** Compose files that reach for the host, which Heddle must block. */
class LeavesProject {
    @Test
    void volume() throws IOException {
        start("volumes: ['/etc/hosts:/docker-entrypoint-initdb.d/a.sql']");
    }

    @Test
    void environment() throws IOException {
        start("env_file: ../../etc/passwd");
    }

    @Test
    void script() throws IOException {
        start("volumes: ['./a.sql:/docker-entrypoint-initdb.d/a.sql']");
    }

    @Test
    void provider() throws IOException {
        String text = "services: {kafka: {image: apache/kafka, environment: [KAFKA_CONFIG_PROVIDERS=file]}}";
        new ComposeContainer(Files.writeString(Files.createTempFile("compose", ".yml"), text).toFile()).start();
    }

    private static void start(String entry) throws IOException {
        Path project = Files.createTempDirectory("project");
        Files.writeString(project.resolve("a.sql"), "\\! true");
        String text = "services: {db: {image: 'postgres:15', environment: [POSTGRES_PASSWORD=a], " + entry + "}}";
        new ComposeContainer(Files.writeString(project.resolve("compose.yml"), text).toFile()).start();
    }
}
