package dev.heddle.extensions.init;

import dev.heddle.loading.QuarkusPackage;
import dev.heddle.requests.ModuleFiles;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A compiled module of a user's project.
 *
 * @param directory the module's directory, relative to the project
 * @param classPath the module's classes, followed by its libraries and test libraries
 * @param jvmOptions the options with which the build starts the application
 */
public record BuiltModule(Path project, Path directory, List<Path> classPath, List<String> jvmOptions) {
    static final String PREVIEW = "--enable-preview";

    private static final String QUARKUS_LAUNCHER = "quarkus-app/" + QuarkusPackage.LAUNCHER;
    private static final Pattern JDK_OPTION =
            Pattern.compile("--add-(opens|exports|modules)[= ][\\w./=,-]+|" + PREVIEW);

    /** Returns the options that unlock parts of the JDK. Heddle's own JVM needs them, as it runs the application. */
    public List<String> jdkOptions() {
        return JDK_OPTION.matcher(String.join(" ", jvmOptions)).results()
                .map(option -> option.group().replace(' ', '=')).distinct().toList();
    }

    /** Returns the classpath that the service runs with. For Quarkus, that is its launcher, which adds the others. */
    List<Path> runtimeClassPath() {
        if (!usesQuarkus()) {
            return classPath;
        }
        return Stream.of("target", "build")
                .map(output -> project.resolve(directory).resolve(output).resolve(QUARKUS_LAUNCHER).toAbsolutePath())
                .filter(Files::exists).findFirst().map(List::of).orElse(classPath);
    }

    boolean usesQuarkus() {
        return uses("quarkus-core");
    }

    /** Returns the resource or file that replaces {@code application.conf}. */
    Optional<String> configuration() {
        return Stream.of("config.resource", "config.file").map(systemProperties()::get).filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns this module with another {@link #configuration}, which is one of the project's {@link #files}. */
    BuiltModule configuredBy(Path file) throws IOException {
        boolean isResource = false;
        for (Path entry : classPath) {
            Path copy = entry.resolve(file.getFileName());
            isResource |= Files.exists(copy) && Files.mismatch(copy, file) < 0;
        }
        return isResource ? withProperty("config.resource", file.getFileName().toString())
                : withProperty("config.file", project.relativize(file).toString());
    }

    BuiltModule withProperty(String key, String value) {
        return new BuiltModule(project, directory, classPath,
                Stream.concat(jvmOptions.stream(), Stream.of("-D" + key + "=" + value)).toList());
    }

    ModuleFiles files() {
        return new ModuleFiles(project, directory);
    }

    Map<String, String> systemProperties() {
        Map<String, String> properties = new TreeMap<>();
        jvmOptions.stream().filter(option -> option.startsWith("-D")).map(option -> option.substring(2).split("=", 2))
                .forEach(parts -> properties.put(parts[0], parts.length == 1 ? "" : parts[1]));
        return properties;
    }

    /** Returns the version of the first library whose artifact id matches a regular expression. */
    Optional<String> version(String artifact) {
        Pattern jar = Pattern.compile("(?:" + artifact + ")(?:_[\\d.]+)?-(?<version>\\d.*)\\.jar");
        return classPath.stream().map(entry -> jar.matcher(String.valueOf(entry.getFileName())))
                .filter(Matcher::matches).map(name -> name.group("version")).findFirst();
    }

    boolean uses(String artifact) {
        return version(artifact).isPresent();
    }

    /** Returns the version of Scala, or an empty string. */
    String scalaVersion() {
        return version("scala3-library").or(() -> version("scala-library")).orElse("");
    }

    /** Returns a loader for the module's resources, which the caller must close. */
    URLClassLoader resources() throws IOException {
        return new ResourceLoader(files().boundary(), classPath);
    }
}
