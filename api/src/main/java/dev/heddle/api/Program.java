package dev.heddle.api;

import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.machine.StaticCalls;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.MavenArtifacts;
import dev.heddle.loading.TargetClassPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A main class with a class path of its own: a server, or another version of the application. Its classes and
 * libraries are isolated from those of the scenario, so it may have other versions of Scala, Akka or a logging library.
 *
 * @param mainClass the full name of the class with the {@code main} method
 * @param classPath the folders and jars
 */
@Experimental
public record Program(String mainClass, List<Path> classPath) {
    public Program {
        Objects.requireNonNull(mainClass, "mainClass");
        classPath = List.copyOf(classPath);
    }

    /**
     * Returns a program in folders and jars.
     *
     * @param classPath as for the {@code java} command, such as {@code old/shop.jar:old/lib/*}
     * @throws IllegalArgumentException if a folder before {@code *} cannot be listed
     */
    public static Program inJars(String mainClass, String classPath) {
        return new Program(mainClass, find(() -> TargetClassPath.parseClassPath(classPath)));
    }

    /**
     * Returns a program in Maven artifacts and their dependencies. The first use downloads them from the
     * repositories of your {@code settings.xml}.
     *
     * @param artifacts each is {@code GROUP:ARTIFACT:VERSION}, with an optional {@code :CLASSIFIER}
     * @throws IllegalArgumentException if the artifacts cannot be resolved
     */
    public static Program fromMaven(String mainClass, String... artifacts) {
        return new Program(mainClass, find(() -> MavenArtifacts.resolve(List.of(artifacts))));
    }

    /** Returns a copy whose class path is followed by the scenario's, for a version that differs in a few classes. */
    public Program beforeScenarioClassPath() {
        List<Path> scenario =
                inJars(mainClass, StaticCalls.systemProperties().getProperty("java.class.path")).classPath;
        return new Program(mainClass, Stream.concat(classPath.stream(), scenario.stream()).toList());
    }

    private static List<Path> find(Supplier<List<Path>> entries) {
        try {
            return SimulatedJvm.outside(entries);
        } catch (LoadingException e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }
}
