package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The jars of the API contain every class that the documentation tells users to call. */
class ApiJarsTest {
    /** The pages and directories that describe Heddle's internals, or other projects. */
    private static final Set<String> NOT_FOR_USERS =
            Set.of("docs/ARCHITECTURE.md", "docs/internals", "docs/site", "docs/upstream");
    /** The class in a static call, an annotation or an import. */
    private static final Pattern USE =
            Pattern.compile("\\b([A-Z]\\w+)\\.\\w+\\(|@([A-Z]\\w+)|import dev\\.heddle[a-z.]*([A-Z]\\w+)");

    private static final String SCENARIO = """
            import static dev.heddle.api.%s.Actors.*;

            import dev.heddle.api.Scenario;

            class Survives {
                static Scenario scenario() {
                    return cluster(3, system -> system.name())
                            .check(majoritySurvives());
                }
            }
            """;

    private static List<Path> apiJars(String library) {
        return List.of(Path.of("target", "heddle-api.jar"), Path.of("target", "heddle-api-" + library + ".jar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"akka", "pekko"})
    void containTheClassesThatTheDocumentationUses(String library) throws IOException {
        Set<String> used = usedInDocumentation();
        used.retainAll(SourceTree.sources().stream()
                .map(SourceTree.root()::relativize)
                .filter(file -> file.toString().contains("main") && !file.startsWith("examples")
                        && !file.startsWith("raft-target") && !file.startsWith("tools/maven-plugin")
                        && !file.startsWith("checks")
                        && !file.toString().matches("extensions/services/(kafka|postgres)/.*"))
                .map(file -> simpleName(file.getFileName().toString()))
                .collect(Collectors.toSet()));
        assertTrue(used.containsAll(Set.of("Scenario", "Property", "Heddle")), used.toString());

        for (Path file : apiJars(library)) {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                jar.stream().map(ZipEntry::getName).map(ApiJarsTest::simpleName).forEach(used::remove);
            }
        }
        assertEquals(Set.of(), used, "move them to dev.heddle.api");
    }

    @ParameterizedTest
    @CsvSource({"akka, tools/bundles/akka/target/newest", "pekko, tools/bundles/pekko/target/newest"})
    void areEnoughToCompileAClusterScenario(String library, String jars, @TempDir Path directory) throws IOException {
        List<String> classPath = new ArrayList<>(apiJars(library).stream().map(Path::toString).toList());
        try (Stream<Path> files = Files.list(SourceTree.root().resolve(jars))) {
            files.map(Path::toString).forEach(classPath::add);
        }
        Path source = Files.writeString(directory.resolve("Survives.java"), SCENARIO.formatted(library));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int exit = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none",
                "-cp", String.join(File.pathSeparator, classPath), "-d", directory.toString(), source.toString());

        assertEquals(0, exit, errors.toString());
    }

    private static Set<String> usedInDocumentation() {
        Set<String> used = new TreeSet<>();
        SourceTree.files(List.of(".md")).stream()
                .filter(ApiJarsTest::isForUsers)
                .flatMap(file -> SourceTree.lines(file).stream())
                .flatMap(line -> USE.matcher(line).results())
                .flatMap(use -> Stream.of(use.group(1), use.group(2), use.group(3)).filter(Objects::nonNull))
                .forEach(used::add);
        return used;
    }

    private static boolean isForUsers(Path page) {
        Path path = SourceTree.root().relativize(page);
        if (NOT_FOR_USERS.stream().anyMatch(path::startsWith)) {
            return false;
        }
        return path.startsWith("docs") || path.equals(Path.of("README.md"));
    }

    /** Returns {@code Scenario} for {@code dev/heddle/api/Scenario.class} and for {@code Scenario.java}. */
    private static String simpleName(String file) {
        return file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.\\w+$", "");
    }
}
