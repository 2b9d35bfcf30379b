package dev.heddle.loading;

import dev.heddle.harness.fuzz.WholeFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the jars of Maven artifacts and of their dependencies. It asks the user's own Maven, which knows the user's
 * repositories, mirrors and credentials, and keeps the answer in the cache.
 */
public final class MavenArtifacts {
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath";
    private static final List<String> TAGS = List.of("groupId", "artifactId", "version", "classifier");
    private static final Pattern COORDINATES = Pattern.compile("[\\w.+-]+(:[\\w.+-]+){2,3}");
    private static final Map<List<String>, List<Path>> KNOWN = new ConcurrentHashMap<>();

    private MavenArtifacts() {}

    /**
     * Returns the class path of some artifacts. Must be called outside of any simulation.
     *
     * @param artifacts each is {@code GROUP:ARTIFACT:VERSION}, with an optional {@code :CLASSIFIER}
     * @throws LoadingException if an artifact has another form, if Maven is missing, or if Maven fails
     */
    public static List<Path> resolve(List<String> artifacts) {
        return KNOWN.computeIfAbsent(artifacts, MavenArtifacts::lookUp);
    }

    private static List<Path> lookUp(List<String> artifacts) {
        String pom = pom(artifacts);
        // These versions do not always stand for the same jars.
        Path kept = pom.matches(".*(-SNAPSHOT|>LATEST|>RELEASE)<.*")
                ? null
                : CacheFolder.classPath(CacheFolder.ofUser(), new Checksum().add(pom).toString());
        List<Path> jars = kept == null ? List.of() : read(kept);
        if (!jars.isEmpty()) {
            return jars;
        }
        try {
            return askMaven(pom, kept);
        } catch (IOException e) {
            throw new LoadingException("cannot get " + String.join(", ", artifacts) + " from Maven: " + e.getMessage()
                    + "; check the coordinates and that mvn is on the PATH, or name the jars instead", e);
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

    private static String pom(List<String> artifacts) {
        return artifacts.stream().map(MavenArtifacts::dependency).collect(Collectors.joining("",
                "<project><modelVersion>4.0.0</modelVersion><groupId>dev.heddle</groupId>"
                        + "<artifactId>program</artifactId><version>1</version><dependencies>",
                "</dependencies></project>"));
    }

    private static String dependency(String artifact) {
        if (!COORDINATES.matcher(artifact).matches()) {
            throw new LoadingException("invalid Maven coordinates '" + artifact + "'; write GROUP:ARTIFACT:VERSION");
        }
        String[] parts = artifact.split(":");
        return IntStream.range(0, parts.length).mapToObj(i -> "<%1$s>%2$s</%1$s>".formatted(TAGS.get(i), parts[i]))
                .collect(Collectors.joining("", "<dependency>", "</dependency>"));
    }

    /** @param kept the file that gets the answer, or null */
    private static List<Path> askMaven(String pom, Path kept) throws IOException {
        Path folder = Files.createTempDirectory("heddle-maven-");
        Path project = folder.resolve("pom.xml");
        Path answer = folder.resolve("classpath");
        try {
            run("mvn", "-B", "-q", "-f", Files.writeString(project, pom).toString(), GOAL, "-DincludeScope=runtime",
                    "-Dmdep.outputFile=" + answer);
            if (kept != null) {
                keep(Files.readAllBytes(answer), kept);
            }
            return read(answer);
        } finally {
            for (Path temporary : List.of(project, answer, folder)) {
                Files.deleteIfExists(temporary);
            }
        }
    }

    private static void keep(byte[] answer, Path file) {
        try {
            WholeFile.write(file, answer);
        } catch (IOException unusable) {
            // The cache is full or read-only, so the next run asks Maven again.
        }
    }

    private static void run(String... command) throws IOException {
        Process maven = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output = maven.inputReader()) {
            String errors = output.lines().map(line -> line.replaceAll("\\e\\[\\d*m|\\[ERROR]", "").strip())
                    .collect(Collectors.joining(" "));
            // onExit() needs the default executor of CompletableFuture, which may not run once a simulation has begun.
            if (maven.waitFor() != 0) {
                throw new IOException(
                        errors.replaceFirst(".*?program:jar:1:? ", "").replaceFirst(" *-> \\[Help.*", ""));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            maven.destroy();
        }
    }
}
