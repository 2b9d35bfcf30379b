package dev.heddle.jvm.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The directories that have another real path on some machines. On macOS, {@code /etc}, {@code /tmp} and {@code /var}
 * are links into {@code /private}, and each user has a temporary directory of their own below {@code /var}.
 */
public final class MachinePaths {
    /** The agent initializes this class, because a simulated thread would resolve the links in simulated files. */
    static final MachinePaths LOCAL = new MachinePaths(
            Path.of("/"), Path.of("").toAbsolutePath(), Path.of(System.getProperty("java.io.tmpdir")));

    private final String workingDirectory;
    private final Path settings;
    private final Path ownTemporary;
    private final Path sharedTemporary;
    private final List<Alias> aliases;

    /** A real directory, and the name that it has on Linux. */
    private record Alias(String real, String usual) {
        boolean contains(String path) {
            return path.equals(real) || path.startsWith(real + "/");
        }
    }

    MachinePaths(Path root, Path workingDirectory, Path temporary) {
        this.workingDirectory = workingDirectory.toString();
        settings = withoutLinks(root.resolve("etc"));
        ownTemporary = withoutLinks(temporary);
        sharedTemporary = withoutLinks(root.resolve("tmp"));
        // The JVM's temporary directory comes first, because it may lie within one of the others.
        aliases = List.of(
                new Alias(ownTemporary.toString(), "/tmp"),
                new Alias(sharedTemporary.toString(), "/tmp"),
                new Alias(settings.toString(), "/etc"),
                new Alias(withoutLinks(root.resolve("var")).toString(), "/var"));
    }

    private static Path withoutLinks(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException missing) {
            return directory.toAbsolutePath();
        }
    }

    String workingDirectory() {
        return workingDirectory;
    }

    /** Returns true if a path without links is that of {@code /etc}. */
    boolean holdsSettings(Path directory) {
        return directory.equals(settings);
    }

    /** Returns true if a path without links is that of {@code /tmp}, or of the JVM's temporary directory. */
    boolean isTemporary(Path directory) {
        return directory.equals(ownTemporary) || directory.equals(sharedTemporary);
    }

    /** Returns a path without links as traces show it, which is the same on all machines. */
    String shown(String path) {
        if (path.startsWith(workingDirectory + "/")) {
            return path.substring(workingDirectory.length() + 1);
        }
        for (Alias alias : aliases) {
            if (alias.contains(path)) {
                return alias.usual + path.substring(alias.real.length());
            }
        }
        return path;
    }
}
