package dev.heddle.loading;

import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.process.ProgramRun;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the jars of Maven artifacts and of their dependencies, and caches the result. Maven Resolver runs in a separate
 * JVM, so that a download cannot change the JDK state that executions see, such as TLS state.
 */
public final class MavenArtifacts {
    private static final String RESOLVER = "dev.heddle.resolver.ResolverMain";
    private static final String LIBRARIES = "META-INF/heddle/resolver/";
    /** The system properties that the resolver inherits. */
    private static final Pattern INHERITED = Pattern.compile("user\\.home|(maven|aether|https?|javax?\\.net)\\..*");
    private static final Pattern COORDINATES = Pattern.compile("[\\w.+-]+(:[\\w.+-]+){2,3}");
    private static final Map<List<String>, List<Path>> KNOWN = new ConcurrentHashMap<>();

    private MavenArtifacts() {}

    /**
     * Returns the classpath of the given artifacts. Must be called outside of any simulation.
     *
     * @param artifacts each is {@code GROUP:ARTIFACT:VERSION}, with an optional {@code :CLASSIFIER}
     * @throws LoadingException if an artifact is malformed, or cannot be resolved
     */
    public static List<Path> resolve(List<String> artifacts) {
        return KNOWN.computeIfAbsent(artifacts, MavenArtifacts::lookUp);
    }

    private static List<Path> lookUp(List<String> artifacts) {
        artifacts.forEach(MavenArtifacts::requireCoordinates);
        String names = String.join(", ", artifacts);
        // These versions do not always resolve to the same jars.
        Path kept = names.matches(".*(-SNAPSHOT|:LATEST|:RELEASE)\\b.*")
                ? null
                : CacheDirectory.classPath(CacheDirectory.ofUser(), new Checksum().add(names).toString());
        List<Path> jars = kept == null ? List.of() : read(kept);
        if (!jars.isEmpty()) {
            return jars;
        }
        try {
            return download(artifacts, System.getProperties(), kept);
        } catch (IOException e) {
            throw new LoadingException("cannot resolve " + names + " with Maven: " + e.getMessage()
                    + "; check the coordinates and your settings.xml, or specify the jars instead", e);
        }
    }

    /** Returns the jars that a file lists, or none if the file or one of the jars is missing. */
    private static List<Path> read(Path file) {
        try {
            List<Path> jars = TargetClassPath.parseClassPath(Files.readString(file));
            return jars.stream().allMatch(Files::exists) ? jars : List.of();
        } catch (IOException missing) {
            return List.of();
        }
    }

    private static void requireCoordinates(String artifact) {
        if (!COORDINATES.matcher(artifact).matches()) {
            throw new LoadingException("invalid Maven coordinates '" + artifact + "'; expected GROUP:ARTIFACT:VERSION");
        }
    }

    /** @param kept the file to write the classpath to, or null */
    static List<Path> download(List<String> artifacts, Properties system, Path kept) throws IOException {
        Path result = Files.createTempFile("heddle-", ".classpath");
        try {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                    "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
                    "-cp", resolverClasspath(), RESOLVER, result.toString()));
            command.addAll(artifacts);
            run(command, resolverProperties(system));
            if (kept != null) {
                keep(Files.readAllBytes(result), kept);
            }
            return read(result);
        } finally {
            Files.delete(result);
        }
    }

    private static String resolverClasspath() throws IOException {
        Path own = Resources.location(MavenArtifacts.class.getClassLoader(), TargetClassLoader.resourceOf(RESOLVER));
        if (own == null) {
            throw new IOException("dev.heddle:heddle-resolver is not on the classpath");
        }
        List<Path> libraries = Files.isDirectory(own)
                ? List.of(own.resolve(LIBRARIES + "*"))
                : BundledJars.unpack(own, CacheDirectory.ofUser(), List.of(LIBRARIES));
        return libraries.stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining()) + own;
    }

    private static Properties resolverProperties(Properties system) {
        Properties properties = new Properties();
        // heddle.jar also contains Logback, which would trigger an SLF4J warning.
        properties.put("slf4j.internal.verbosity", "ERROR");
        properties.put("aether.transport.apache.useSystemProperties", "true");
        Pattern.compile("-D([^=\\s]+)=(\\S*)").matcher(System.getenv().getOrDefault("MAVEN_OPTS", "")).results()
                .forEach(option -> properties.put(option.group(1), option.group(2)));
        system.stringPropertyNames().stream().filter(INHERITED.asMatchPredicate())
                .forEach(name -> properties.put(name, system.getProperty(name)));
        return properties;
    }

    private static void keep(byte[] reply, Path file) {
        try {
            WholeFile.write(file, reply);
        } catch (IOException unusable) {
            // The cache is full or read-only, so the next run resolves the artifacts again.
        }
    }

    private static void run(List<String> command, Properties properties) throws IOException {
        // Only the stream form of store escapes the characters that are not ASCII.
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        properties.store(input, null);
        ProgramRun resolver = ProgramRun.of(
                new ProcessBuilder(command).redirectErrorStream(true), input.toString(StandardCharsets.US_ASCII));
        if (resolver.exit() != 0) {
            throw new IOException(resolver.output().lines().collect(Collectors.joining(": ")));
        }
    }
}
