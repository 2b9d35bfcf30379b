package dev.heddle.loading;

import dev.heddle.jvm.rewriting.Scope;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Decides how far each class of a class path is rewritten. Thread-safe. */
final class Scopes {
    /** Runtimes and tools that keep nothing of an application in their static fields, or cannot start twice. */
    private static final List<String> RUNTIMES = List.of(
            "scala/", "com/typesafe/config/", "org/slf4j/", "org/mockito/", "net/bytebuddy/", "org/objenesis/",
            "ch/qos/logback/", "org/apache/logging/");

    private final ClassPath classPath;
    /** The package of the actor library, with slashes. */
    private final String framework;
    private final Map<String, Scope> byName = new ConcurrentHashMap<>();
    private final Map<Path, Scope> byJar = new ConcurrentHashMap<>();

    Scopes(ClassPath classPath, String framework) {
        this.classPath = classPath;
        this.framework = framework;
    }

    /** @param name the name of a class, with slashes */
    Scope of(String name) {
        if (name.startsWith("java/")) {
            return Scope.JDK;
        } else if (name.startsWith(framework)) {
            // Tests are often in the packages of the library, to reach its internals.
            return classPath.find(name + ".class") instanceof ClassPathEntry.Folder
                    ? Scope.APPLICATION
                    : Scope.FRAMEWORK;
        }
        return RUNTIMES.stream().anyMatch(name::startsWith) || Origin.isShared(name.replace('/', '.'))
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
                jar -> entry.classes().anyMatch(name -> usesFramework(entry.read(name)))
                        ? Scope.APPLICATION
                        : Scope.LIBRARY);
    }

    private boolean usesFramework(byte[] bytes) {
        try {
            return ClassFile.read(bytes, constant -> constant.startsWith(framework)).mentionsMarker();
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }
}
