package dev.heddle.harness.support.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of a user's project. An input that is not code may refer only to the files in it.
 *
 * @param root the directory, whose path may contain symbolic links
 */
public record ProjectDirectory(Path root) {
    private static final List<String> BUILD_FILES = List.of(
            "pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts", "build.sbt");

    /**
     * Returns the project to which a directory belongs. That is the first of these that contains the directory: a Git
     * repository, a build with all its modules, the working directory, and the directory itself.
     */
    public static ProjectDirectory around(Path directory) {
        Path start = directory.toAbsolutePath().normalize();
        List<Path> candidates = Stream.iterate(start, parent -> parent != null, Path::getParent)
                .filter(ProjectDirectory::isSpecific).toList();
        Optional<Path> repository = candidates.stream().filter(each -> Files.exists(each.resolve(".git"))).findFirst();
        Optional<Path> build = candidates.stream().dropWhile(each -> !hasBuildFile(each))
                .takeWhile(ProjectDirectory::hasBuildFile).reduce((inner, outer) -> outer);
        Optional<Path> working = Optional.of(Path.of("").toAbsolutePath()).filter(candidates::contains);
        return new ProjectDirectory(repository.or(() -> build).or(() -> working).orElse(start));
    }

    /** Returns false for the home directory and those above it, which contain far more than one project. */
    private static boolean isSpecific(Path directory) {
        return directory.getParent() != null && !Path.of(System.getProperty("user.home")).startsWith(directory);
    }

    private static boolean hasBuildFile(Path directory) {
        return BUILD_FILES.stream().anyMatch(name -> Files.exists(directory.resolve(name)));
    }

    /** Returns true if a file's real path is in this project. The file need not exist. */
    public boolean contains(Path file) {
        Path real = realPath(file.toAbsolutePath());
        Path realRoot = realPath(root.toAbsolutePath());
        if (isSpecific(root.toAbsolutePath())) {
            return real.startsWith(realRoot);
        }
        // An input that lies loose in the home directory has no project, but only its visible neighbors.
        return realRoot.equals(real.getParent()) && !real.getFileName().toString().startsWith(".");
    }

    /** Returns true if a path leads to a regular file in this project. */
    public boolean hasFile(Path file) {
        return Files.isRegularFile(file) && contains(file);
    }

    /** Returns a file's text, even if parts are not UTF-8, or an empty string if this project has no such file. */
    public String read(Path file) throws IOException {
        return hasFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }

    /** Follows the links in the part of an absolute path that exists. */
    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            Path parent = path.getParent();
            return parent == null ? path : realPath(parent).resolve(path.getFileName()).normalize();
        }
    }
}
