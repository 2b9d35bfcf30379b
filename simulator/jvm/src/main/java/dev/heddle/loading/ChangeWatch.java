package dev.heddle.loading;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.jvm.lines.BranchProbes;
import dev.heddle.jvm.lines.InitializedState;
import dev.heddle.jvm.lines.LineAnalysis;
import dev.heddle.jvm.lines.MethodLines;
import dev.heddle.jvm.rewriting.Scope;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A reader of the branch probes that tells whether changed lines have run, or lines that use their static state. */
final class ChangeWatch {
    private final ChangedLines changes;
    private final ClassPath classPath;
    private final Collection<Class<?>> loaded;

    /** The name of the source file of each class file. */
    private final Map<String, String> sourceFiles = new HashMap<>();

    /** The lines that count as changed in the source of each class file. */
    private final Map<String, Set<Integer>> changedLines = new HashMap<>();

    /** The lines of each class that are changed, or that use static state which a changed line initializes. */
    private final Map<String, Set<Integer>> watchedLines = new HashMap<>();

    private final InitializedState staticState;

    /** @param loaded the application's classes, to which the loader keeps adding */
    ChangeWatch(ChangedLines changes, ClassPath classPath, Scopes scopes, Collection<Class<?>> loaded) {
        this.changes = changes;
        this.classPath = classPath;
        this.loaded = loaded;
        staticState = new InitializedState(name -> applicationClass(name, scopes), this::changedLinesOf);
    }

    private Optional<byte[]> applicationClass(String name, Scopes scopes) {
        if (classPath.find(name + ".class") == null || scopes.of(name) != Scope.APPLICATION) {
            return Optional.empty();
        }
        return Optional.of(classPath.read(name + ".class"));
    }

    /** Returns true if a changed line has run since the last call. */
    boolean poll() {
        boolean hasRun = false;
        for (Class<?> type : loaded) {
            String name = type.getName().replace('.', '/');
            if (!type.isSynthetic() && isWatched(name)) {
                boolean[] flags = BranchProbes.of(type);
                // Once the result is known, the loop continues only to clear the flags.
                hasRun = hasRun || showsChangedLine(name, flags);
                if (flags != null) {
                    Arrays.fill(flags, false);
                }
            }
        }
        return hasRun;
    }

    private boolean isWatched(String name) {
        return changes.byFile().containsKey(sourceOf(name + ".class")) || !watchedLinesOf(name).isEmpty();
    }

    private boolean showsChangedLine(String name, boolean[] flags) {
        byte[] original = classPath.read(name + ".class");
        if (flags == null) {
            // Any line of a class without probes may have run.
            return LineAnalysis.lacksProbes(original);
        }
        if (Arrays.equals(flags, new boolean[flags.length])) {
            return false;
        }
        LineAnalysis analysis = new LineAnalysis();
        analysis.add(name, original, flags);
        Set<Integer> changed = watchedLinesOf(name);
        return analysis.sources((type, path) -> List.of()).stream().flatMap(file -> file.lines().entrySet().stream())
                .anyMatch(line -> line.getValue() != SourceFile.Reach.NONE && changed.contains(line.getKey()));
    }

    private Set<Integer> watchedLinesOf(String className) {
        return watchedLines.computeIfAbsent(className, name -> {
            Set<Integer> lines = new HashSet<>(changedLinesOf(name));
            lines.addAll(staticState.dependentLines(name));
            return lines;
        });
    }

    private Set<Integer> changedLinesOf(String className) {
        String classFile = className + ".class";
        if (!changes.byFile().containsKey(sourceOf(classFile))) {
            return Set.of();
        }
        return changedLines.computeIfAbsent(classFile, this::changedLinesBeside);
    }

    /** Returns the changed lines of a class's source file, which may also have classes that are not loaded. */
    private Set<Integer> changedLinesBeside(String classFile) {
        String source = sourceOf(classFile);
        LineAnalysis analysis = new LineAnalysis();
        classPath.find(classFile).classes()
                .filter(other -> ClassPath.packageOf(other).equals(ClassPath.packageOf(classFile)))
                .filter(other -> sourceOf(other).equals(source))
                .forEach(other -> analysis.add(other.replaceFirst("\\.class$", ""), classPath.read(other), null));
        NavigableSet<Integer> executable = new TreeSet<>();
        analysis.sources((type, path) -> List.of()).forEach(file -> executable.addAll(file.lines().keySet()));
        return changes.among(source, executable);
    }

    private String sourceOf(String classFile) {
        return sourceFiles.computeIfAbsent(classFile, unknown -> MethodLines.sourceFile(classPath.read(classFile)));
    }
}
