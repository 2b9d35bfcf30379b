package dev.heddle.loading;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The directory in which Quarkus packages a service. Its launcher would define all classes again at each start, with a
 * class loader of its own. So the jars are put on the classpath, and advice makes that loader take them from there.
 */
public final class QuarkusPackage {
    public static final String LAUNCHER = "quarkus-run.jar";

    private static final String INDEX = "quarkus/quarkus-application.dat";
    private static final String GENERATED = "quarkus/generated-bytecode.jar";
    private static final String APPLICATION = "app";
    /**
     * Matches a jar's path in the index, whose format changes between versions. Each version writes a path after its
     * length in two bytes, of which the first is zero.
     */
    private static final Pattern INDEXED_JAR = Pattern.compile("(?s)\\x00[^\\x00]([^\\x00-\\x1f]+\\.jar)");

    private QuarkusPackage() {}

    /**
     * Returns the jars that a launcher loads, in its order, or none for any other classpath entry. The directories
     * may hold more jars, as Keycloak's do for the features that are turned off.
     */
    static List<Path> jarsLaunchedBy(Path entry) {
        Path index = entry.resolveSibling(INDEX);
        if (!entry.endsWith(LAUNCHER) || !Files.exists(index)) {
            return List.of();
        }
        try {
            return INDEXED_JAR.matcher(Files.readString(index, StandardCharsets.ISO_8859_1)).results()
                    .map(found -> asUtf8(found.group(1))).map(entry::resolveSibling).filter(Files::isRegularFile)
                    .toList();
        } catch (IOException e) {
            throw ClassPath.unreadable(index, e);
        }
    }

    private static String asUtf8(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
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
