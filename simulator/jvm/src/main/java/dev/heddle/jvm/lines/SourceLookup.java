package dev.heddle.jvm.lines;

import dev.heddle.harness.support.secret.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A lookup for source files in the usual build layouts. */
public final class SourceLookup {

    /** The number of directories between a module and its classes, as in Gradle's {@code build/classes/java/main}. */
    private static final int MAX_DEPTH = 4;
    private static final List<String> ROOTS = List.of("src/main/java", "src/main/scala", "src/main/kotlin",
            "src/test/java", "src/test/scala", "src/test/kotlin", "src", "app", "");

    private SourceLookup() {}

    /**
     * Returns the lines of a source file with its secrets masked, or none if it cannot be found or read.
     *
     * @param classes the directory or jar that contains its classes
     * @param path the package and the name, such as {@code com/example/Cart.java}
     */
    public static List<String> read(Path classes, String path) {
        try {
            Optional<Path> file = find(classes, path);
            byte[] bytes = file.isPresent() ? Files.readAllBytes(file.get()) : fromJar(classes, path);
            return new String(bytes, StandardCharsets.UTF_8).lines().map(Secrets::maskSource).toList();
        } catch (IOException missing) {
            return List.of();
        }
    }

    /** Returns the file that {@link #read} reads, unless it is in a jar. */
    public static Optional<Path> find(Path classes, String path) {
        try {
            return Stream.concat(
                    Stream.iterate(classes.toAbsolutePath(), Objects::nonNull, Path::getParent).limit(MAX_DEPTH + 1),
                    Stream.of(Path.of(""))).flatMap(module -> ROOTS.stream().map(module::resolve))
                    .map(root -> root.resolve(path)).filter(Files::isRegularFile).findFirst();
        } catch (InvalidPathException missing) {
            return Optional.empty();
        }
    }

    private static byte[] fromJar(Path classes, String path) throws IOException {
        Path beside = Path.of(classes.toString().replaceFirst("\\.jar$", "-sources.jar"));
        try (ZipFile jar = new ZipFile((Files.exists(beside) ? beside : classes).toFile())) {
            ZipEntry entry = jar.getEntry(path);
            return entry == null ? new byte[0] : jar.getInputStream(entry).readAllBytes();
        }
    }
}
