package dev.heddle.containers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;

/** Uses of Compose that Heddle must report as unsupported. */
class NeedsRealCompose {
    @Test
    void image() {
        new ComposeContainer(ComposedPostgres.FILE).start();
    }

    @Test
    void override() throws IOException {
        new ComposeContainer(database(""), database("")).start();
    }

    @Test
    void scale() throws IOException {
        new ComposeContainer(database("")).withScaledService("db", 2).start();
    }

    @Test
    void options() throws IOException {
        new ComposeContainer(database("")).withOptions("--profile all").start();
    }

    @Test
    void key() throws IOException {
        new ComposeContainer(database("entrypoint: sh")).start();
    }

    @Test
    void build() throws IOException {
        new ComposeContainer(database("build: .")).start();
    }

    @Test
    void portRange() throws IOException {
        new ComposeContainer(database("ports: ['5432-5433']")).start();
    }

    @Test
    void longSyntax() throws IOException {
        new ComposeContainer(database("ports: [{target: 5432}]")).start();
    }

    @Test
    void substitution() throws IOException {
        new ComposeContainer(database("command: '${A:+b}'")).start();
    }

    private static File database(String entry) throws IOException {
        String text = "services: {db: {image: 'postgres:15', " + entry + "}}";
        return Files.writeString(Files.createTempFile("compose", ".yml"), text).toFile();
    }
}
