package dev.heddle.loading;

import dev.heddle.harness.library.SpecialCase;
import dev.heddle.jvm.rewriting.Scope;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Decides how far each class of a class path is rewritten. Thread-safe. */
final class Scopes {

    private final ClassPath classPath;
    /** The actor library, or null. */
    private final Library library;
    final boolean hasLoggingBackend;
    private final Map<String, Scope> byName = new ConcurrentHashMap<>();
    private final Map<Path, Scope> byJar = new ConcurrentHashMap<>();

    Scopes(ClassPath classPath, Library library) {
        this.classPath = classPath;
        this.library = library;
        hasLoggingBackend = LoggingBackend.MARKS.stream().anyMatch(resource -> classPath.find(resource) != null);
    }

    /** Returns all that the scope of a class depends on, other than its name and the jar or folder that holds it. */
    String settings() {
        return library + " " + hasLoggingBackend;
    }

    /** @param name the name of a class, with slashes */
    Scope of(String name) {
        if (name.startsWith("java/")) {
            return Scope.JDK;
        } else if (library != null && name.startsWith(library.folder)) {
            // Tests are often in the packages of the library, to reach its internals.
            return classPath.find(name + ".class") instanceof ClassPathEntry.Folder
                    ? Scope.APPLICATION
                    : Scope.FRAMEWORK;
        }
        return SpecialCase.STATICS_OF_ALL_PROCESSES.appliesTo(name) || Origin.isHeddle(name)
                || !hasLoggingBackend && SpecialCase.LOGGING_FACADE.appliesTo(name)
                        ? Scope.RUNTIME
                        : byName.computeIfAbsent(name, unknown -> of(classPath.find(name + ".class")));
    }

    /**
     * Returns the scope of an entry's classes. The application consists of all folders, and of the jars that use the
     * actor library.
     */
    private Scope of(ClassPathEntry entry) {
        if (entry == null) {
            return Scope.RUNTIME;
        }
        return entry instanceof ClassPathEntry.Folder ? Scope.APPLICATION : byJar.computeIfAbsent(entry.path(),
                jar -> library != null && library.isUsedBy(entry) ? Scope.APPLICATION : Scope.LIBRARY);
    }
}
