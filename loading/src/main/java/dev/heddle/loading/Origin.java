package dev.heddle.loading;

import java.util.List;
import java.util.jar.JarFile;

/**
 * The loader that defines a class under test, chosen by the prefix of the class's name.
 *
 * <p>Classes that link to Akka (the aspects, the adapter, the user's API) must be defined by Akka's loader. Classes
 * that the engine and a scenario exchange must be defined once, by the parent loader.
 */
enum Origin {
    /** The JDK if it has the class, otherwise the class path. */
    PLATFORM_FIRST,
    /** The parent if it has the class, otherwise the class path. */
    PARENT_FIRST,
    /** The target's loader, from the bytes that the parent holds, so that Heddle's class links to the target's Akka. */
    REDEFINED,
    /** The class path only. */
    CLASS_PATH_ONLY,
    /** The class path if it has the class, otherwise the parent. */
    CLASS_PATH_FIRST;

    private static final List<String> PLATFORM =
            List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "org.w3c.dom.", "org.xml.sax.", "org.ietf.jgss.");

    /** Classes that the engine and the code under test exchange. */
    private static final List<String> SHARED = List.of(
            "dev.heddle.harness.", "dev.heddle.jvm.", "dev.heddle.invariants.", "dev.heddle.minimizer.",
            "dev.heddle.loading.", "dev.heddle.junit.", "dev.heddle.cli.", "org.aspectj.", "picocli.");

    private static final List<String> LINKED_TO_LIBRARY =
            List.of("dev.heddle.api.", "dev.heddle.akka.", "dev.heddle.aspects.", "dev.heddle.frameworks.");

    /** Akka, Pekko and the libraries in their signatures. Longer names such as {@code akka.actor.typed.} match too. */
    private static final List<String> LIBRARY = List.of("akka.", "org.apache.pekko.", "scala.", "com.typesafe.config.");

    /** Heddle's own backend for logging, which tests must not mistake for theirs. */
    private static final String LOGBACK = "ch.qos.logback.";

    /** Returns the origin of a class. */
    static Origin of(String className) {
        if (startsWithAny(className, PLATFORM)) {
            return PLATFORM_FIRST;
        }
        if (startsWithAny(className, LIBRARY) || className.startsWith(LOGBACK)) {
            return CLASS_PATH_ONLY;
        }
        if (startsWithAny(className, LINKED_TO_LIBRARY)) {
            return REDEFINED;
        }
        return startsWithAny(className, SHARED) ? PARENT_FIRST : CLASS_PATH_FIRST;
    }

    /**
     * Returns true for a resource of Akka, a manifest, and a list of service providers. The target must not see those
     * of the parent, or configurations and versions would mix, and the target would get Heddle's own logging.
     */
    static boolean isLibraryResource(String resource) {
        return resource.equals("reference.conf") || resource.equals("version.conf")
                || resource.equals(JarFile.MANIFEST_NAME)
                || resource.startsWith("META-INF/services/")
                || startsWithAny(resource.replace('/', '.'), LIBRARY);
    }

    /** Returns true if a class is part of Heddle, and so is never woven here. */
    static boolean isHeddle(String className) {
        return className.startsWith("dev.heddle.") && isShared(className);
    }

    /**
     * Returns true if a class is never rewritten, because the parent loader defines it or the class is part of Heddle's
     * adapter.
     */
    static boolean isShared(String className) {
        return startsWithAny(className, SHARED) || startsWithAny(className, LINKED_TO_LIBRARY);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
