package dev.heddle.api;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A main class with its own classpath: a server, or another version of the application. Its classes and
 * libraries are isolated from the scenario's, so it may use different versions of Scala, Akka or a logging library.
 */
@Experimental
public final class Program {
    private final String mainClass;
    private String jars = "";
    private List<String> artifacts = List.of();
    private boolean beforeScenario;

    private Program(String mainClass) {
        this.mainClass = Objects.requireNonNull(mainClass, "mainClass");
    }

    /**
     * Returns a program loaded from directories and jars.
     *
     * @param classPath as for the {@code java} command, such as {@code old/shop.jar:old/lib/*}
     */
    public static Program inJars(String mainClass, String classPath) {
        Program program = new Program(mainClass);
        program.jars = Objects.requireNonNull(classPath, "classPath");
        return program;
    }

    /** Returns a program loaded from these directories and jars. */
    public static Program inJars(String mainClass, List<Path> classPath) {
        return inJars(mainClass, String.join(File.pathSeparator, classPath.stream().map(Path::toString).toList()));
    }

    /**
     * Returns a program loaded from Maven artifacts and their dependencies. The first search downloads them from the
     * repositories in your {@code settings.xml}.
     *
     * @param artifacts each is {@code GROUP:ARTIFACT:VERSION}, with an optional {@code :CLASSIFIER}
     */
    public static Program fromMaven(String mainClass, String... artifacts) {
        Program program = new Program(mainClass);
        program.artifacts = List.of(artifacts);
        return program;
    }

    /** Appends the scenario's classpath, for a version that differs in a few classes. Returns this program. */
    public Program beforeScenarioClassPath() {
        beforeScenario = true;
        return this;
    }

    public String mainClass() {
        return mainClass;
    }

    /** Returns the sources of the classpath, which Heddle resolves before the first execution. */
    public Sources sources() {
        return new Sources(jars, artifacts, beforeScenario);
    }

    /** The sources of a classpath. They are either jars or artifacts, never both. */
    @Experimental
    public record Sources(String jars, List<String> artifacts, boolean beforeScenario) {}
}
