package dev.heddle.system.httpfile;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The surroundings of a request file: the files that it includes, and those that define its environment. */
sealed interface FileSource {
    /** Returns the content of a file, given its path relative to the request file, or nothing if there is none. */
    Optional<byte[]> bytes(String path) throws IOException;

    /** Returns the relative paths of the directories that may have environment files, from the outermost inward. */
    default List<String> directories() {
        return List.of("");
    }

    /** Returns the surroundings of a resource, or else of a real file. */
    static FileSource around(String name, ClassLoader loader) {
        String resource = name.replaceFirst("^(classpath:)?/?", "");
        URL url = loader.getResource(resource);
        if (url != null && !url.getProtocol().equals("file")) {
            return new InArchive(loader, resource.substring(0, resource.lastIndexOf('/') + 1));
        }
        try {
            Path file = url == null ? Path.of(name) : Path.of(url.toURI());
            return new OnDisk(file.toAbsolutePath().normalize().resolveSibling(""));
        } catch (URISyntaxException | InvalidPathException e) {
            throw new IllegalArgumentException(name + ": invalid file name; rename the file or its directory", e);
        }
    }

    /** Returns the text of a file, or nothing if there is none. */
    default Optional<String> text(String path) {
        try {
            return bytes(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalArgumentException(path + ": cannot read the file (" + e + "); check its permissions", e);
        }
    }

    /** Returns the text of a file that a line refers to. */
    default String included(String path, FileLine line) {
        try {
            byte[] bytes = bytes(path).orElseThrow(() -> line.error("cannot find the file '" + path + "'",
                    "specify a path relative to the request file"));
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw line.error("binary files are unsupported: '" + path + "'", "use a text file in UTF-8");
        } catch (IOException | InvalidPathException e) {
            throw line.error("cannot read the file '" + path + "' (" + e + ")", "check its name and permissions");
        }
    }

    /** A directory of the real file system. */
    record OnDisk(Path directory) implements FileSource {
        private static final List<String> BUILD_FILES =
                List.of("pom.xml", "build.gradle", "build.gradle.kts", "build.sbt");

        @Override
        public Optional<byte[]> bytes(String path) throws IOException {
            Path file = directory.resolve(path);
            return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        }

        @Override
        public List<String> directories() {
            Path root = nearestWith(List.of(".git")).or(() -> nearestWith(BUILD_FILES)).orElse(directory);
            List<String> paths = new ArrayList<>();
            for (int up = directory.getNameCount() - root.getNameCount(); up >= 0; up--) {
                paths.add("../".repeat(up));
            }
            return paths;
        }

        private Optional<Path> nearestWith(List<String> names) {
            return Stream.iterate(directory, parent -> parent != null, Path::getParent)
                    .filter(parent -> names.stream().anyMatch(name -> Files.exists(parent.resolve(name)))).findFirst();
        }
    }

    /** A directory in a jar file. Its name is empty or ends with a slash. */
    record InArchive(ClassLoader loader, String directory) implements FileSource {
        @Override
        public Optional<byte[]> bytes(String path) throws IOException {
            String resource = Path.of(directory + path).normalize().toString().replace('\\', '/');
            try (InputStream content = loader.getResourceAsStream(resource)) {
                return content == null ? Optional.empty() : Optional.of(content.readAllBytes());
            }
        }
    }

    /** The surroundings of a text that is not in any file. */
    record Nowhere() implements FileSource {
        @Override
        public Optional<byte[]> bytes(String path) {
            return Optional.empty();
        }
    }
}
