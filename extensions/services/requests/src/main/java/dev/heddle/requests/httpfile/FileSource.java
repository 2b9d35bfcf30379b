package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The surroundings of a request file: the files that it includes, and those that define its environment. */
sealed interface FileSource {
    /** The maximum size of each file. */
    int MAX_MEBIBYTES = 64;

    /**
     * Returns the content of a file, given its path relative to the request file. Returns nothing if there is no such
     * file, or if it {@linkplain #isOutside is outside}.
     *
     * @param name the file's name in messages
     */
    Optional<byte[]> read(String path, String name) throws IOException;

    /** Returns true if a file's real path is not in the request file's project. */
    default boolean isOutside(String path) {
        return false;
    }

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
            return OnDisk.around(file);
        } catch (URISyntaxException | InvalidPathException e) {
            throw new IllegalArgumentException(name + ": invalid file name; rename the file or its directory", e);
        }
    }

    /** Returns the text of a file, or nothing if there is none. */
    default Optional<String> text(String path, String name) {
        try {
            Optional<byte[]> content = read(path, name);
            return content.isEmpty() ? Optional.empty() : Optional.of(InputText.decode(content.get(), name));
        } catch (InputTextException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(name + ": cannot read the file (" + e + "); check its permissions", e);
        }
    }

    /** Returns the text of a script that a line refers to. */
    default String includedScript(String path, FileLine line) {
        return included(path, line, InputText::decode);
    }

    /** Returns the text of a body that a line refers to. A server must get the bytes that the file has. */
    default String includedBody(String path, FileLine line) {
        return included(path, line, InputText::decodeVerbatim);
    }

    private String included(String path, FileLine line, ContentDecoder decoder) {
        try {
            if (isOutside(path)) {
                throw line.error("the real path of '" + path + "' is outside the project",
                        "copy the file into the project");
            }
            byte[] content = read(path, path).orElseThrow(() -> line.error("cannot find the file '" + path + "'",
                    "specify a path relative to the request file"));
            return decoder.decode(content, path);
        } catch (InputTextException e) {
            throw line.error("cannot include " + e.getMessage(), "binary files are unsupported");
        } catch (IOException | InvalidPathException e) {
            throw line.error("cannot read the file '" + path + "' (" + e + ")", "check its name and permissions");
        }
    }

    /** A conversion of a file's content to text. */
    interface ContentDecoder {
        String decode(byte[] content, String name) throws InputTextException;
    }

    /** A directory of the real file system. */
    record OnDisk(Path directory, ProjectDirectory project) implements FileSource {
        static OnDisk around(Path file) {
            Path directory = file.toAbsolutePath().normalize().resolveSibling("");
            return new OnDisk(directory, ProjectDirectory.around(directory));
        }

        @Override
        public Optional<byte[]> read(String path, String name) throws IOException {
            Path file = directory.resolve(path);
            if (!project.hasFile(file)) {
                return Optional.empty();
            }
            return Optional.of(InputText.readBytes(file, name, MAX_MEBIBYTES));
        }

        @Override
        public boolean isOutside(String path) {
            return !project.contains(directory.resolve(path));
        }

        @Override
        public List<String> directories() {
            List<String> paths = new ArrayList<>();
            for (int up = directory.getNameCount() - project.root().getNameCount(); up >= 0; up--) {
                paths.add("../".repeat(up));
            }
            return paths;
        }
    }

    /** A directory in a jar file. Its name is empty or ends with a slash. */
    record InArchive(ClassLoader loader, String directory) implements FileSource {
        @Override
        public Optional<byte[]> read(String path, String name) throws IOException {
            String resource = Path.of(directory + path).normalize().toString().replace('\\', '/');
            URL url = loader.getResource(resource);
            if (url != null && url.getProtocol().equals("file")) {
                // Another entry of the classpath is a directory, which may contain links.
                return FileSource.around(resource, loader).read(Path.of(resource).getFileName().toString(), name);
            }
            try (InputStream content = loader.getResourceAsStream(resource)) {
                if (content == null) {
                    return Optional.empty();
                }
                return Optional.of(InputText.readBytes(content, name, MAX_MEBIBYTES));
            }
        }
    }

    /** The surroundings of a text that is not in any file. */
    record Nowhere() implements FileSource {
        @Override
        public Optional<byte[]> read(String path, String name) {
            return Optional.empty();
        }
    }
}
