package dev.heddle.harness.support.library;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings that the target {@code cluster} accepts. They come from a schedule's header, which may be untrusted.
 * Other settings could name files, log the system properties, or need hosts that the test cluster lacks.
 */
public final class ClusterPaths {
    /** The accepted sections, below the root of the library's settings. */
    public static final List<String> SECTIONS =
            List.of("cluster", "coordination", "discovery", "remote.watch-failure-detector");

    private static final Pattern OF_MACHINE =
            Pattern.compile("(?i).*[.-](path|file|dir|directory|directory|env|env-var|env-var-name)s?\"?");

    private ClusterPaths() {}

    /**
     * Returns true if a setting, such as {@code cluster.roles}, is in an accepted section and does not refer to a file
     * or variable.
     */
    public static boolean accepts(String path) {
        return SECTIONS.stream().anyMatch(section -> path.startsWith(section + "."))
                && !OF_MACHINE.matcher(path).matches();
    }
}
