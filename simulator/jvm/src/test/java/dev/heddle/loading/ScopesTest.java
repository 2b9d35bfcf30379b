package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.rewriting.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScopesTest {
    @ParameterizedTest
    @CsvSource({"shop-1.0-tests.jar, true", "shop-1.0-test.jar, true", "shop-1.0-test-fixtures.jar, true",
        "shop-testFixtures.jar, true", "shop-1.0-it.jar, true", "tests.jar, true", "spring-test-6.1.0.jar, false",
        "scalatest.jar, false", "junit.jar, false"})
    void aTestJarEndsWithItsClassifier(String name, boolean expected) {
        assertEquals(expected, Scopes.TEST_JAR.matcher(name).matches());
    }

    @ParameterizedTest
    @CsvSource({"play/api/Play, LIBRARY", "controllers/Assets, LIBRARY", "router/Routes$1, LIBRARY",
        "controllers/Seats, APPLICATION", "shop/Routes, APPLICATION", "play/Game, APPLICATION"})
    void playAndItsRouterAreLibraries(String name, Scope expected, @TempDir Path root) throws IOException {
        for (String own : List.of("controllers/Seats", "router/Routes$1", "router/RoutesPrefix", "shop/Routes",
                "play/Game")) {
            Files.createDirectories(root.resolve("classes/" + own).getParent());
            Files.createFile(root.resolve("classes/" + own + ".class"));
        }
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(root.resolve("play.jar")))) {
            jar.putNextEntry(new ZipEntry("play/api/Play.class"));
            jar.putNextEntry(new ZipEntry("controllers/Assets.class"));
        }
        try (ClassPath classPath = ClassPath.open(List.of(root.resolve("classes"), root.resolve("play.jar")))) {
            assertEquals(expected, new Scopes(classPath, null, Purpose.SCENARIO).of(name));
        }
    }
}
