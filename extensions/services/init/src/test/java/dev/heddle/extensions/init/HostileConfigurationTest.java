package dev.heddle.extensions.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projects whose configuration tries to make {@code init} read the machine, or run out of memory. */
class HostileConfigurationTest {
    private static final String SECRET = "hunter2";

    @TempDir
    private Path outside;
    private Path project;

    @BeforeEach
    void createTheProject() throws IOException {
        project = Files.createDirectory(outside.resolve("project"));
    }

    @Test
    void noLinkOutOfTheProjectIsFollowed() throws IOException {
        link("schema.sql", "CREATE TABLE a ()");
        link("application.properties", "a=" + SECRET);
        assertEquals(List.of(), inspection().schema());
        assertEquals(Map.of(), inspection("spring-boot-3.5.0.jar").config.values());
    }

    @Test
    void noIncludeLeavesTheProject() throws IOException {
        Path file = link("part.conf", "{\"a\": {\"example\": \"" + SECRET + "\"}}");
        write("own.conf", "own = 1");
        write("application.conf", """
                include file("%s")
                include url("%s")
                include "%2$s"
                include "part"
                include "own"
                """.formatted(file, file.toUri()));
        assertEquals(Map.of("own", "1"), inspection().config.values());
    }

    @Test
    void aYamlBombIsBadInput() throws IOException {
        write("Shop.class", "");
        MainClass main = MainClass.named(project, "Shop");
        StringBuilder bomb = new StringBuilder("openapi: 3.0.3\na0: &a0 [x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        for (String text : List.of(bomb.toString(), bomb + "? *a39\n: key", "openapi: 3.0.3\na: &a [*a]")) {
            write("application.yaml", text);
            assertIsTooLarge(assertThrows(UsageException.class, () -> new FirstScenario(main, module())));
            assertIsTooLarge(assertThrows(UsageException.class, () -> inspection("spring-boot-3.5.0.jar")));
        }
    }

    @Test
    void deeplyNestedHoconIsBadInput() throws IOException {
        write("application.conf", "a {".repeat(20_000) + "}".repeat(20_000));
        String message = assertThrows(UsageException.class, this::inspection).getMessage();
        assertTrue(message.contains("nested too deeply"), message);
    }

    @Test
    void yamlSettingsAreDecodedLikeAnyOtherFile() throws IOException {
        Files.writeString(project.resolve("application.yaml"), "\ncity: Köln", StandardCharsets.UTF_16);
        assertEquals(Map.of("city", "Köln"), inspection("spring-boot-3.5.0.jar").config.values());

        Files.writeString(project.resolve("application.yaml"), "\ncity: Köln", StandardCharsets.ISO_8859_1);
        String message = assertThrows(UsageException.class, () -> inspection("spring-boot-3.5.0.jar")).getMessage();
        assertTrue(message.contains("application.yaml:2: the byte 0xf6"), message);
    }

    private static void assertIsTooLarge(UsageException error) {
        assertTrue(error.getMessage().contains("too much data"), error.getMessage());
    }

    private ServiceInspection inspection(String... jars) throws IOException {
        return ServiceInspection.of(module(jars));
    }

    private BuiltModule module(String... jars) {
        List<Path> classPath = Stream.concat(Stream.of(""), Stream.of(jars)).map(project::resolve).toList();
        return new BuiltModule(project, Path.of(""), classPath, List.of());
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(project.resolve(name), text);
    }

    /** Creates a file outside of the project, and a link to it with the same name. Returns the file. */
    private Path link(String name, String text) throws IOException {
        Path file = Files.writeString(outside.resolve(name), text);
        Files.createSymbolicLink(project.resolve(name), file);
        return file;
    }
}
