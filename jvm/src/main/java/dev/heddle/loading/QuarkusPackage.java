package dev.heddle.loading;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory in which Quarkus packages a service. Its launcher would define all classes again at each start, with a
 * class loader of its own. So the jars are put on the classpath, and advice makes that loader take them from there.
 */
public final class QuarkusPackage {
    public static final String LAUNCHER = "quarkus-run.jar";

    private static final String INDEX = "quarkus/quarkus-application.dat";
    private static final String TRANSFORMED = "quarkus/transformed-bytecode.jar";
    private static final String GENERATED = "quarkus/generated-bytecode.jar";
    private static final String APPLICATION = "app";
    private static final String LIBRARIES = "lib/main";

    private QuarkusPackage() {}

    /** Returns the jars that a launcher loads, in its order. Returns none for any other classpath entry. */
    static List<Path> jarsLaunchedBy(Path entry) {
        if (!entry.endsWith(LAUNCHER) || !Files.exists(entry.resolveSibling(INDEX))) {
            return List.of();
        }
        List<Path> jars = new ArrayList<>(List.of(entry.resolveSibling(TRANSFORMED), entry.resolveSibling(GENERATED)));
        for (Path directory : List.of(entry.resolveSibling(APPLICATION), entry.resolveSibling(LIBRARIES))) {
            if (Files.isDirectory(directory)) {
                jars.addAll(TargetClassPath.jarsIn(directory));
            }
        }
        return jars;
    }

    /** Returns true for the jar with the service's own classes. */
    static boolean isApplicationJar(Path entry) {
        Path directory = entry.getParent();
        return directory != null && directory.endsWith(APPLICATION) && Files.exists(directory.resolveSibling(INDEX));
    }

    /** Returns true for the jar with the proxies and beans that Quarkus has generated in the service's packages. */
    static boolean isGeneratedJar(Path entry) {
        return entry.endsWith(GENERATED);
    }
}
