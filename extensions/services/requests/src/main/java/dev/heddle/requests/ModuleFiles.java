package dev.heddle.requests;

import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a module in a user's project, without the build's output. No link out of the project is followed.
 *
 * @param directory the module's directory, relative to the project
 */
public record ModuleFiles(Path project, Path directory) {
    /** A pattern for the names of source files. */
    public static final String SOURCE = ".*\\.(java|scala|kt)";

    private static final Pattern GENERATED_DIRECTORY = Pattern.compile("\\..+|target|build|node_modules|heddle");
    private static final Pattern IGNORED_DIRECTORY = Pattern.compile(GENERATED_DIRECTORY + "|test|it");

    /** Returns the files of all modules of the project. */
    public ModuleFiles ofWholeProject() {
        return new ModuleFiles(project, Path.of(""));
    }

    /** Returns the directory outside of which no file is read. The user may name a module elsewhere. */
    public ProjectDirectory boundary() {
        ProjectDirectory whole = new ProjectDirectory(project);
        Path own = project.resolve(directory);
        return whole.contains(own) ? whole : new ProjectDirectory(own);
    }

    /** Returns the files whose names match, other than tests: the module's, or else the project's. */
    public List<Path> named(String names) throws IOException {
        return named(names, IGNORED_DIRECTORY);
    }

    /** Returns the files whose names match, including those among the tests. */
    List<Path> namedWithTests(String names) throws IOException {
        return named(names, GENERATED_DIRECTORY);
    }

    private List<Path> named(String names, Pattern ignored) throws IOException {
        List<Path> own = filesBelow(project.resolve(directory), names, ignored);
        return own.isEmpty() ? filesBelow(project, names, ignored) : own;
    }

    private List<Path> filesBelow(Path parent, String names, Pattern ignored) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(parent)) {
            for (Path child : children.filter(Files::isReadable).sorted().toList()) {
                String name = child.getFileName().toString();
                if (name.matches(names) && boundary().hasFile(child)) {
                    found.add(child);
                } else if (isSearched(child, ignored)) {
                    found.addAll(filesBelow(child, names, ignored));
                }
            }
        }
        return found;
    }

    private static boolean isSearched(Path directory, Pattern ignored) {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        // A package may have any name, such as build or test.
        boolean isInMainSources = directory.toString().contains("src/main/");
        return isInMainSources || !ignored.matcher(directory.getFileName().toString()).matches();
    }

    /** Returns the concatenated contents of the files that {@link #named(String)} returns. */
    public String text(String names) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : named(names)) {
            text.append(read(file)).append('\n');
        }
        return text.toString();
    }

    /** Returns a file's text, or an empty string if the project has no such file. */
    public String read(Path file) throws IOException {
        return boundary().read(file);
    }
}
