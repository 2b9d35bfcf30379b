package dev.heddle.edits;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** A directory with edited copies of source files, and their classes. */
record EditedBuild(Path root, Path directory) {
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    private static final List<String> OPTIONS = List.of("-g", "-parameters", "-proc:none", "-nowarn");

    Path classes() {
        return directory.resolve("classes");
    }

    boolean exists() {
        return Files.exists(classes());
    }

    boolean hasChanged(List<Path> sources) throws IOException {
        for (Path source : sources) {
            if (Files.mismatch(source, copyOf(source)) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Replaces the directory's contents. */
    void create(HarmlessEdit edit, List<Path> sources, List<Path> classPath) throws IOException {
        delete();
        try (StandardJavaFileManager files = JAVAC.getStandardFileManager(null, null, null)) {
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            ParsedSources parsed = ParsedSources.of((JavacTask) JAVAC.getTask(
                    null, files, null, OPTIONS, null, files.getJavaFileObjectsFromPaths(sources)));
            SourceEditor editor = edit.editorOf(parsed);
            for (CompilationUnitTree unit : parsed.units()) {
                Path copy = copyOf(files.asPath(unit.getSourceFile()));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, editor.edit(unit));
            }
            compile(files, sources.stream().map(this::copyOf).toList());
        }
    }

    private void compile(StandardJavaFileManager files, List<Path> copies) throws IOException {
        Path unfinished = Files.createDirectories(directory.resolve("unfinished"));
        files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(unfinished));
        StringWriter errors = new StringWriter();
        if (!JAVAC.getTask(errors, files, null, OPTIONS, null, files.getJavaFileObjectsFromPaths(copies)).call()) {
            throw new IOException("the edited sources in " + directory + " do not compile; fix the edit:\n" + errors);
        }
        Files.move(unfinished, classes());
    }

    private Path copyOf(Path source) {
        return directory.resolve("sources").resolve(root.relativize(source));
    }

    private void delete() throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(directory))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
