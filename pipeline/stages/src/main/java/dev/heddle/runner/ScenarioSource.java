package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.world.error.MissingOption;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.Plugin;
import dev.heddle.system.ScenarioTargets;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The source of a user's scenario. All workers share its classes. */
public final class ScenarioSource implements TargetSource {
    /** The class loaders available for reuse between scenarios, or null if this source uses only its own. */
    private final @Nullable Queue<TargetClassPath> spare;
    private final List<RunExtension> extensions;
    private final TargetFactory factory;
    /** The scenario's classpath, or null once it has been released or closed. */
    private @Nullable TargetClassPath targetPath;

    /**
     * Loads a scenario from these jars and directories.
     *
     * @param scenario the name of a class with a single scenario, or {@code CLASS#METHOD}
     */
    public ScenarioSource(String scenario, List<Path> classPath, List<RunExtension> extensions) {
        this(scenario, classPath, extensions, null);
    }

    /**
     * Loads a scenario with a class loader that an earlier scenario has {@linkplain #release released}, or else
     * with a new one.
     *
     * @param spare a thread-safe queue of open classpaths with the same jars and directories
     */
    public ScenarioSource(String scenario, List<Path> classPath, List<RunExtension> extensions,
            @Nullable Queue<TargetClassPath> spare) {
        this.extensions = extensions;
        this.spare = spare;
        factory = load(scenario, classPath);
    }

    /** Reloads a class's only scenario from the class's jar or directory, with the bundled Akka and no extension. */
    public static ScenarioSource of(Class<?> scenario) {
        URL location = scenario.getProtectionDomain().getCodeSource().getLocation();
        return new ScenarioSource(scenario.getName(), List.of(Path.of(URI.create(location.toString()))), List.of());
    }

    @Override
    public TargetFactory factory() {
        return factory;
    }

    @Override
    public List<RunExtension> extensions() {
        return extensions;
    }

    @Override
    public Optional<String> remark() {
        return Optional.ofNullable(targetPath).flatMap(TargetClassPath::remark);
    }

    /**
     * Returns a factory for a scenario on a classpath that is already open.
     *
     * @param scenario the name of a class with a single scenario, or {@code CLASS#METHOD}
     */
    public static TargetFactory factory(TargetClassPath targetPath, String scenario, List<RunExtension> extensions) {
        targetPath.beginScenario(scenario);
        String[] parts = scenario.split("#", 2);
        String method = parts.length == 1 ? "" : parts[1];
        try {
            return new ScenarioTargets(targetPath.load(parts[0]), method, Plugin.of(targetPath), extensions);
        } catch (IllegalArgumentException refused) {
            throw new UsageException(refused);
        }
    }

    private TargetFactory load(String scenario, List<Path> classPath) {
        targetPath = spare == null ? null : spare.poll();
        try {
            if (targetPath == null) {
                targetPath = TargetClassPath.open(classPath, getClass().getClassLoader());
            }
            return factory(targetPath, scenario, extensions);
        } catch (Throwable e) {
            if (targetPath != null) {
                targetPath.close();
            }
            if (e instanceof NoClassDefFoundError missing && targetPath != null) {
                throw new UsageException(targetPath.missing(scenario, missing), e);
            }
            if (e instanceof LoadingException) {
                throw new UsageException(e);
            }
            if (e instanceof LinkageError) {
                String option = MissingOption.hint(e);
                throw new UsageException("the scenario class " + scenario + " cannot be linked: " + e
                        + (option.isEmpty() ? "; check the classpath for conflicting library versions" : option), e);
            }
            throw e;
        }
    }

    /** Releases the class loader if other scenarios can use it. This source must not be used afterwards. */
    public void release() {
        if (spare != null && targetPath != null && targetPath.isReusable()) {
            spare.add(targetPath);
            targetPath = null;
        }
    }

    /** {@linkplain #release Releases} the class loader if other scenarios can use it, and closes it otherwise. */
    @Override
    public void close() {
        release();
        if (targetPath != null) {
            targetPath.close();
            targetPath = null;
        }
    }
}
