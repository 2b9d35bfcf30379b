package dev.heddle.harness.schedule;

import java.util.List;

/** The packages of libraries and of Heddle. All other classes belong to the application. */
public final class ApplicationCode {
    private static final List<String> LIBRARIES =
            List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "akka.", "org.apache.pekko.", "scala.", "org.junit.",
                    "org.scalatest.", "munit.");
    private static final List<String> HEDDLE = List.of(
            "org.aspectj.", "dev.heddle.harness.", "dev.heddle.jvm.", "dev.heddle.loading.",
            "dev.heddle.akka.", "dev.heddle.aspects.", "dev.heddle.api.", "dev.heddle.frameworks.");

    private ApplicationCode() {}

    /** Returns true if the fully qualified name belongs to an application class. */
    public static boolean contains(String className) {
        return !isLibrary(className) && HEDDLE.stream().noneMatch(className::startsWith);
    }

    /** Returns true for a class of the JDK, Scala or the actor library. */
    static boolean isLibrary(String className) {
        return LIBRARIES.stream().anyMatch(className::startsWith);
    }
}
