package dev.heddle.loading;

import static dev.heddle.loading.ClassPath.packageOf;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.lines.BranchProbes;
import dev.heddle.jvm.lines.LineAnalysis;
import dev.heddle.jvm.lines.SourceLookup;
import dev.heddle.jvm.rewriting.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes that a loader has defined from its classpath. */
final class LoadedCode implements CodeUnderTest {

    final Queue<Class<?>> application = new ConcurrentLinkedQueue<>();

    private final ClassPath classPath;
    private final Scopes scopes;
    private final Set<String> libraries = new ConcurrentSkipListSet<>();
    /** The libraries that earlier scenarios have loaded. Their use by the current scenario may go unnoticed. */
    private final Set<String> inherited = new ConcurrentSkipListSet<>();
    private final Set<String> libraryClasses = ConcurrentHashMap.newKeySet();
    private final Map<Path, String> jarNames = new ConcurrentHashMap<>();
    private final Queue<LoadedCode> programs = new ConcurrentLinkedQueue<>();
    private String scenario = "";

    LoadedCode(ClassPath classPath, Scopes scopes) {
        this.classPath = classPath;
        this.scopes = scopes;
    }

    /** Resets the coverage, and attributes the libraries that are loaded from now on to the given scenario. */
    void beginScenario(String name) {
        reset();
        if (!name.equals(scenario)) {
            scenario = name;
            withPrograms().forEach(code -> {
                inherited.addAll(code.libraries);
                code.libraries.clear();
            });
        }
    }

    /** Records a new class. Must be called outside of any simulation. */
    void defined(Class<?> type, ClassPathEntry source) {
        Scope scope = scopes.of(nameOf(type));
        if (scope == Scope.APPLICATION) {
            // The first lookup hashes an object, which must not happen within an execution.
            BranchProbes.of(type);
            application.add(type);
            return;
        }
        libraryClasses.add(type.getName());
        if (scope == Scope.LIBRARY && ApplicationCode.contains(type.getName())
                && !SpecialCase.INFRASTRUCTURE.appliesTo(type.getName())) {
            libraries.add(libraryOf(type, source));
        }
    }

    private String libraryOf(Class<?> type, ClassPathEntry source) {
        if (source instanceof ClassPathEntry.Jar) {
            return jarNames.computeIfAbsent(source.path(), path -> describe(source));
        }
        return type.getPackageName().isEmpty() ? type.getName() : type.getPackageName();
    }

    /** Describes the part of a jar that the project's settings do not include in the application. */
    private String describe(ClassPathEntry jar) {
        boolean partly = jar.classes().anyMatch(name -> scopes.project.includes(name.replace('/', '.')).orElse(false));
        return (partly ? "the rest of " : "") + jar.path().getFileName();
    }

    /** Adds the code of a program with its own classpath. If a file has two versions, the first wins. */
    void include(LoadedCode program) {
        programs.add(program);
    }

    private Stream<LoadedCode> withPrograms() {
        return Stream.concat(Stream.of(this), programs.stream());
    }

    private static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private Stream<boolean[]> flags() {
        return withPrograms().flatMap(code -> code.application.stream()).map(BranchProbes::of).filter(Objects::nonNull);
    }

    @Override
    public void reset() {
        flags().forEach(flags -> Arrays.fill(flags, false));
    }

    @Override
    public Set<String> reached() {
        Set<String> names = new HashSet<>();
        withPrograms().forEach(code -> names.addAll(code.libraryClasses));
        forEachBranch((type, branch) -> {
            if (BranchProbes.of(type)[branch]) {
                names.add(nameOf(type, branch));
            }
        });
        return names;
    }

    @Override
    public int countReached() {
        return flags().mapToInt(LoadedCode::count).sum()
                + withPrograms().mapToInt(code -> code.libraryClasses.size()).sum();
    }

    @Override
    public void markReached(Set<String> names) {
        if (names.isEmpty()) {
            return;
        }
        forEachBranch((type, branch) -> {
            if (names.contains(nameOf(type, branch))) {
                BranchProbes.of(type)[branch] = true;
            }
        });
    }

    private void forEachBranch(ObjIntConsumer<Class<?>> action) {
        withPrograms().flatMap(code -> code.application.stream()).forEach(type -> {
            boolean[] flags = BranchProbes.of(type);
            for (int branch = 0; flags != null && branch < flags.length; branch++) {
                action.accept(type, branch);
            }
        });
    }

    private static String nameOf(Class<?> type, int branch) {
        return type.getName() + "#" + branch;
    }

    private static int count(boolean[] flags) {
        int count = 0;
        for (boolean flag : flags) {
            count += flag ? 1 : 0;
        }
        return count;
    }

    @Override
    public List<SourceFile> sources() {
        Map<String, SourceFile> byPath = new TreeMap<>();
        withPrograms().flatMap(code -> code.ownSources().stream())
                .forEach(file -> byPath.putIfAbsent(file.path(), file));
        return List.copyOf(byPath.values());
    }

    private List<SourceFile> ownSources() {
        return analysis().sources((name, path) -> SourceLookup.read(classPath.find(name + ".class").path(), path));
    }

    @Override
    public List<String> source(String file) {
        return unique(file,
                (classes, path) -> Optional.of(SourceLookup.read(classes, path)).filter(lines -> !lines.isEmpty()))
                .orElse(List.of());
    }

    @Override
    public Optional<Path> sourcePath(String file) {
        return unique(file, SourceLookup::find);
    }

    private <T> Optional<T> unique(String file, BiFunction<Path, String, Optional<T>> lookup) {
        List<T> found = withPrograms().flatMap(code -> code.inEachPackage(file, lookup)).distinct().toList();
        // Two packages may have a file with this name, and the wrong one would be misleading.
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private <T> Stream<T> inEachPackage(String file, BiFunction<Path, String, Optional<T>> lookup) {
        Set<List<Object>> directories = new HashSet<>();
        return application.stream().map(LoadedCode::nameOf).flatMap(name -> {
            Path classes = classPath.find(name + ".class").path();
            boolean isNewDirectory = directories.add(List.of(classes, packageOf(name)));
            return isNewDirectory ? lookup.apply(classes, packageOf(name) + file).stream() : Stream.empty();
        });
    }

    @Override
    public byte[] executionData() {
        try {
            return analysis().executionData();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the analysis of all classes in the packages that have run, so that an actor which never started is
     * included.
     */
    private LineAnalysis analysis() {
        Map<String, boolean[]> ran = new HashMap<>();
        application.forEach(type -> ran.put(nameOf(type), BranchProbes.of(type)));
        ran.values().removeIf(flags -> flags == null || count(flags) == 0);
        Set<String> packages = ran.keySet().stream().map(ClassPath::packageOf).collect(Collectors.toSet());
        Set<Path> sources =
                ran.keySet().stream().map(name -> classPath.find(name + ".class").path()).collect(Collectors.toSet());
        LineAnalysis analysis = new LineAnalysis();
        classPath.entries().stream().filter(entry -> sources.contains(entry.path())).flatMap(ClassPathEntry::classes)
                .map(resource -> resource.substring(0, resource.lastIndexOf('.')))
                .filter(name -> packages.contains(packageOf(name)) && scopes.of(name) == Scope.APPLICATION)
                .forEach(name -> analysis.add(name, classPath.read(name + ".class"), ran.get(name)));
        return analysis;
    }

    @Override
    public List<Remark> remarks() {
        List<String> own = withPrograms().flatMap(code -> code.libraries.stream()).distinct().toList();
        Stream<String> uncertain =
                inherited.stream().filter(name -> !own.contains(name)).map(name -> name + " (if the scenario uses it)");
        return Stream.concat(own.stream(), uncertain)
                .map(name -> new Remark(Remark.Topic.NOT_PREEMPTED, name)).toList();
    }

    @Override
    public BooleanSupplier watch(ChangedLines changes) {
        return new ChangeWatch(changes, classPath, scopes, application)::poll;
    }
}
