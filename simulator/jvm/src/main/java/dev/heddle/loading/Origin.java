package dev.heddle.loading;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.jar.JarFile;

/**
 * The loader that defines a class under test, chosen by the prefix of the class's name.
 *
 * <p>Classes that link to Akka (the aspects, the adapter and its part of the API) must be defined by Akka's loader.
 * Classes that the engine and a scenario exchange must be defined once, by the parent loader.
 */
enum Origin {
    /** Loaded from the JDK if present there, otherwise from the classpath. */
    PLATFORM_FIRST,
    /** Loaded by the parent loader if possible, otherwise from the classpath. */
    PARENT_FIRST,
    /** Defined by the target's loader from the parent's class file, so that the class links to the target's Akka. */
    REDEFINED,
    /** Loaded only from the classpath. */
    CLASS_PATH_ONLY,
    /** Loaded from the classpath if present there, otherwise by the parent loader. */
    CLASS_PATH_FIRST;

    /** Returns true if a class comes from the classpath whenever the classpath has it. */
    boolean prefersClassPath() {
        return this == CLASS_PATH_ONLY || this == CLASS_PATH_FIRST;
    }

    /** Returns the origin of a class. */
    static Origin of(String className) {
        if (SpecialCase.PLATFORM.appliesTo(className)) {
            return PLATFORM_FIRST;
        }
        if (SpecialCase.ACTOR_RUNTIME.appliesTo(className) || SpecialCase.HIDDEN.appliesTo(className)) {
            return CLASS_PATH_ONLY;
        }
        if (SpecialCase.LINKED_BY_HEDDLE.appliesTo(className)) {
            return REDEFINED;
        }
        return SpecialCase.SHARED_BY_HEDDLE.appliesTo(className) ? PARENT_FIRST : CLASS_PATH_FIRST;
    }

    /**
     * Returns true for Akka resources, manifests and service provider lists. The target must not see the parent's
     * copies, or configurations and versions would mix, and the target would get Heddle's own logging.
     */
    static boolean isLibraryResource(String resource) {
        return resource.equals("reference.conf") || resource.equals("version.conf")
                || resource.equals(JarFile.MANIFEST_NAME)
                || resource.startsWith("META-INF/services/")
                || SpecialCase.ACTOR_RUNTIME.appliesTo(resource);
    }

    /** Returns true if a class is part of Heddle, and so is never woven or rewritten. */
    static boolean isHeddle(String className) {
        return SpecialCase.SHARED_BY_HEDDLE.appliesTo(className) || SpecialCase.LINKED_BY_HEDDLE.appliesTo(className);
    }
}
