package dev.heddle.libraries.testcontainers;

import dev.heddle.harness.support.file.ProjectDirectory;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of the host that may be given to a container: those in one project. */
record HostFiles(ProjectDirectory project) {
    private static final String SEE = "; see docs/reference/safety.md";

    /** Returns the files of the project to which a file belongs. */
    static HostFiles around(Path file) {
        Path absolute = file.toAbsolutePath();
        return new HostFiles(Unsimulated.call(() -> ProjectDirectory.around(absolute.resolveSibling(""))));
    }

    /** Returns the given path, or blocks the caller if the path leads out of the project. */
    Path require(Path file) {
        Path absolute = file.toAbsolutePath();
        if (!Unsimulated.call(() -> project.contains(absolute))) {
            throw Carrier.refusal("started a container with " + file.getFileName() + ", whose real path is outside"
                    + " the project", "copy it into the project" + SEE);
        }
        return file;
    }

    /** Like {@link #require}, for an entry of a mounted directory. Links to directories could form a cycle. */
    void requireEntry(Path entry) {
        Path absolute = require(entry).toAbsolutePath();
        if (Unsimulated.call(() -> Files.isSymbolicLink(absolute) && Files.isDirectory(absolute))) {
            throw Carrier.refusal("started a container with " + entry.getFileName() + ", which is a link to a"
                    + " directory", "mount that directory itself" + SEE);
        }
    }
}
