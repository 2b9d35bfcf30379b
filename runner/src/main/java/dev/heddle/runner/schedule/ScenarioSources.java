package dev.heddle.runner.schedule;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.runner.UsageException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source files of a module. Its scenarios share one regression directory, but not one classpath: those in
 * {@code src/heddle} are compiled without those in {@code src/test}, and the other way round.
 */
public record ScenarioSources(Path directory) {
    private static final Path SRC = Path.of("src");
    private static final List<String> BUILD_FILES =
            List.of("pom.xml", "build.sbt", "settings.gradle", "settings.gradle.kts");
    private static final Pattern NO_MODULE = Pattern.compile("\\..*|target|build|node_modules");
    private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(java|scala|kt|groovy)");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package +(?!object )([\\w.]+)");
    private static final String BEFORE_TYPE = "\\b(class|object|record|enum|interface) +";
    /** Matches the name of a lambda in a constructor or an initializer; see {@code ScenarioMethods}. */
    private static final Pattern IN_INITIALIZER = Pattern.compile("(new|init|static)-.*");

    /** Returns the sources of the module whose {@code src/test} contains a path, or else of the working directory. */
    public static ScenarioSources around(Path path) {
        return new ScenarioSources(Stream.iterate(path.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(directory -> directory.endsWith(SRC.resolve("test"))).findFirst().map(Path::getParent)
                .orElse(SRC));
    }

    /** Returns the sources of all modules that may share a path with the module in the working directory. */
    public static List<ScenarioSources> ofBuild(Path shared) {
        Path working = Path.of("").toAbsolutePath();
        return Stream.iterate(shared.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
                .filter(working::startsWith).findFirst()
                .filter(common -> BUILD_FILES.stream().map(common::resolve).anyMatch(Files::exists))
                .map(common -> within(common.toFile()).toList()).orElseGet(() -> List.of(around(shared)));
    }

    private static Stream<ScenarioSources> within(File directory) {
        if (directory.toPath().endsWith(SRC)) {
            return Stream.of(new ScenarioSources(directory.toPath()));
        }
        File[] children = directory.listFiles(child -> child.isDirectory() && !Files.isSymbolicLink(child.toPath())
                && !NO_MODULE.matcher(child.getName()).matches());
        return Stream.ofNullable(children).flatMap(Stream::of).flatMap(ScenarioSources::within);
    }

    /** Returns true if a file declares the scenario's class, and names its method. */
    public boolean declare(ScenarioName scenario) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> all = Files.walk(directory.toRealPath())) {
            List<Path> files = all.filter(file -> SOURCE_FILE.matcher(file.toString()).matches())
                    .filter(Files::isRegularFile).toList();
            for (Path file : files) {
                if (declares(new String(Files.readAllBytes(file), StandardCharsets.UTF_8), scenario)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException e) {
            throw new UsageException("cannot look for the scenario " + scenario.id() + " in " + directory + ": "
                    + FileErrors.words(e), e);
        }
    }

    private static boolean declares(String source, ScenarioName scenario) {
        // Scala may spread a package over several clauses.
        String prefix = PACKAGE.matcher(source).results().map(one -> one.group(1) + ".").collect(Collectors.joining());
        if (!scenario.type().startsWith(prefix)) {
            return false;
        }
        boolean hasTypes = Stream.of(scenario.type().substring(prefix.length()).split("\\$"))
                .allMatch(type -> contains(source, BEFORE_TYPE + Pattern.quote(type) + "\\b"));
        if (scenario.method().isEmpty() || IN_INITIALIZER.matcher(scenario.method()).matches()) {
            return hasTypes;
        }
        String method = scenario.method().split("-", 2)[0];
        return hasTypes && contains(source, "\\s" + Pattern.quote(method) + " *[(:=]");
    }

    private static boolean contains(String source, String regex) {
        return Pattern.compile(regex).matcher(source).find();
    }
}
