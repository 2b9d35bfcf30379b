package dev.heddle.system.definition;

import dev.heddle.api.Program;
import dev.heddle.jvm.machine.StaticCalls;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.MavenArtifacts;
import dev.heddle.loading.TargetClassPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A resolver for a {@link Program}'s classpath. */
public final class ProgramPaths {
    private ProgramPaths() {}

    /**
     * Returns a program's directories and jars, downloading them if necessary.
     *
     * @throws IllegalArgumentException if a directory cannot be listed, or an artifact cannot be resolved
     */
    public static List<Path> of(Program program) {
        Program.Sources sources = program.sources();
        List<Path> entries = new ArrayList<>(find(() -> sources.artifacts().isEmpty()
                ? TargetClassPath.parseClassPath(sources.jars())
                : MavenArtifacts.resolve(sources.artifacts())));
        if (sources.beforeScenario()) {
            String scenario = StaticCalls.systemProperties().getProperty("java.class.path");
            entries.addAll(find(() -> TargetClassPath.parseClassPath(scenario)));
        }
        return entries;
    }

    private static List<Path> find(Supplier<List<Path>> entries) {
        try {
            return Unsimulated.call(entries);
        } catch (LoadingException e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }
}
