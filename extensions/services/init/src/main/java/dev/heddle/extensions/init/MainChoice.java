package dev.heddle.extensions.init;

import dev.heddle.loading.LoadingException;
import dev.heddle.loading.MainMethod;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The choice of a project's main class. The sources show which module to build, and {@link MainMethod} then decides
 * which of its classes can start.
 *
 * @param candidates at least one class, all in the same module
 */
public record MainChoice(List<MainClass> candidates) {
    /**
     * Finds the candidates in a project's sources.
     *
     * @param wanted a suffix of the class name, or the directory of its module; null for the only main class
     * @throws UsageException unless exactly one module has matching classes
     */
    public static MainChoice in(Path project, String wanted) throws IOException {
        List<MainClass> all = MainClass.find(project, Path.of(""));
        List<MainClass> matching = all.stream().filter(main -> wanted == null || main.matches(wanted)).toList();
        if (matching.isEmpty() && wanted != null && wanted.contains(".")) {
            // The class may inherit its main method, or belong to a library.
            return new MainChoice(List.of(MainClass.named(Path.of(""), wanted)));
        }
        if (all.isEmpty()) {
            throw new UsageException("no top-level Java or Scala class under src/main has a main method; specify the"
                    + " class with its package or, to check a library, run its tests (see "
                    + Launch.commandLine(List.of("test", "--help")) + ")");
        }
        if (matching.isEmpty()) {
            throw new UsageException("unknown main class '" + wanted + "' (known classes: " + names(all) + ")");
        }
        if (matching.stream().map(MainClass::module).distinct().count() > 1) {
            throw ambiguous(matching);
        }
        return new MainChoice(matching);
    }

    /** Returns the directory of the module to build. */
    public Path module() {
        return candidates.getFirst().module();
    }

    /**
     * Returns the candidate that can start or, if none can, the class that inherits a candidate's main method.
     *
     * @throws UsageException unless there is exactly one such class
     */
    public MainClass choose(BuiltModule built) throws IOException {
        try (URLClassLoader loader = built.resources()) {
            List<MainClass> found = thatCanStart(candidates, loader);
            if (found.isEmpty()) {
                found = thatCanStart(subclasses(built, loader), loader);
            }
            if (found.isEmpty()) {
                throw new UsageException(obstacle(candidates.getFirst(), loader).orElseThrow());
            }
            if (found.size() > 1) {
                throw ambiguous(found);
            }
            return found.getFirst();
        }
    }

    private static List<MainClass> thatCanStart(List<MainClass> classes, ClassLoader loader) {
        return classes.stream().filter(main -> obstacle(main, loader).isEmpty()).toList();
    }

    /** Returns the reason why a class cannot start, if one is known. */
    private static Optional<String> obstacle(MainClass main, ClassLoader loader) {
        if (main.isOfFramework()) {
            return Optional.empty();
        }
        try {
            MainMethod.of(loader.loadClass(main.name()));
            return Optional.empty();
        } catch (ClassNotFoundException _) {
            return Optional.of(main.notFound());
        } catch (LoadingException e) {
            return Optional.of(e.getMessage());
        } catch (LinkageError _) {
            // The class may need the application's JVM options, which the first run has.
            return Optional.empty();
        }
    }

    private List<MainClass> subclasses(BuiltModule built, ClassLoader loader) {
        return built.classPath().stream().filter(Files::isDirectory)
                .flatMap(directory -> TargetClassPath.classNames(directory).stream()).distinct()
                .filter(name -> candidates.stream().anyMatch(candidate -> inherits(name, candidate, loader)))
                .map(name -> MainClass.named(module(), name)).toList();
    }

    private static boolean inherits(String name, MainClass ancestor, ClassLoader loader) {
        try {
            Class<?> type = loader.loadClass(name);
            return type.getEnclosingClass() == null && loader.loadClass(ancestor.name()).isAssignableFrom(type);
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    private static UsageException ambiguous(List<MainClass> classes) {
        return new UsageException("found several main classes: " + names(classes) + "; specify a class or a"
                + " module's directory: " + Launch.commandLine(List.of("init", classes.getFirst().name())));
    }

    private static String names(List<MainClass> classes) {
        return classes.stream().map(MainClass::name).collect(Collectors.joining(", "));
    }
}
