package dev.heddle.resolver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.building.ModelBuildingException;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/** Resolves the runtime classpath of the given artifacts, in the order that a Maven project would use. */
public final class ResolverMain {
    private ResolverMain() {}

    /**
     * Writes the classpath to a file, or prints the error and exits with code 1. Standard input supplies additional
     * system properties, which may contain passwords.
     *
     * @param arguments the file, followed by each {@code GROUP:ARTIFACT:VERSION[:CLASSIFIER]}
     */
    public static void main(String[] arguments) throws IOException {
        System.getProperties().load(System.in);
        System.getenv().forEach((name, value) -> System.setProperty("env." + name, value));
        List<Dependency> dependencies = Stream.of(arguments).skip(1).map(ResolverMain::dependency).toList();
        try {
            Files.writeString(Path.of(arguments[0]), classpath(dependencies));
        } catch (RepositoryException | SettingsBuildingException | ModelBuildingException e) {
            System.err.println(e.getMessage());
            reasonOf(e).ifPresent(System.err::println);
            System.exit(1);
        }
    }

    /** Returns the deepest message that adds to a failure's own. Only the causes explain why a download failed. */
    private static Optional<String> reasonOf(Exception failure) {
        String reason = null;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message == null || failure.getMessage().contains(message)) {
                continue;
            }
            if (reason == null || !reason.contains(message)) {
                reason = message;
            }
        }
        return Optional.ofNullable(reason);
    }

    private static Dependency dependency(String coordinates) {
        String[] parts = coordinates.split(":");
        String classifier = parts.length > 3 ? parts[3] : "";
        return new Dependency(new DefaultArtifact(parts[0], parts[1], classifier, "jar", parts[2]), JavaScopes.COMPILE);
    }

    private static String classpath(List<Dependency> dependencies)
            throws RepositoryException, SettingsBuildingException, ModelBuildingException {
        MavenSettings settings = MavenSettings.read();
        try (RepositorySystem system = new RepositorySystemSupplier().get();
                CloseableSession session = settings.newSession(system)) {
            CollectRequest graph = new CollectRequest(
                    dependencies, List.of(), system.newResolutionRepositories(session, settings.repositories()));
            DependencyRequest request =
                    new DependencyRequest(graph, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
            return system.resolveDependencies(session, request).getArtifactResults().stream()
                    .map(ArtifactResult::getArtifact).filter(artifact -> artifact.getExtension().equals("jar"))
                    .map(artifact -> artifact.getPath().toAbsolutePath().toString())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
