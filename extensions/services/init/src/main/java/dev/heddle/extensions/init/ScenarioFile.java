package dev.heddle.extensions.init;

import dev.heddle.loading.LoadingException;
import dev.heddle.loading.MavenArtifacts;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A scenario's source file in a module's {@code src/heddle}. That is not among the build's own source directories, so
 * the build needs no dependency on Heddle.
 *
 * @param path the file, relative to the project
 */
public record ScenarioFile(Path path) {
    static final String DIRECTORY = "src/heddle";

    private static final Pattern LOCATION = Pattern.compile("(.*/|)" + DIRECTORY + "/(.+)\\.(java|scala)");
    /** The source of the Scala API, which is compiled with the project's own version of Scala. */
    private static final String SCALA_API = "/META-INF/heddle/scala/dev/heddle/scaladsl/package.scala";

    /** Returns true if a command's argument names such a file. */
    public static boolean isNamedBy(String argument) {
        return LOCATION.matcher(argument).matches();
    }

    public Path module() {
        return Path.of(LOCATION.matcher(path.toString()).replaceFirst("$1")).normalize();
    }

    public String className() {
        return LOCATION.matcher(path.toString()).replaceFirst("$2").replace('/', '.');
    }

    /**
     * Compiles the file, with the module's other scenarios in its language, and returns the classpath that runs it.
     *
     * @param log receives the compiler's errors
     * @throws UsageException if the compilation fails
     */
    public List<Path> compile(ProjectBuild build, BuiltModule module, Consumer<String> log) throws IOException {
        boolean scala = path.toString().endsWith(".scala");
        Path classes = Files.createDirectories(build.output().resolve("classes").resolve(className()));
        try (Stream<Path> stale = Files.walk(classes)) {
            for (Path file : stale.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
        List<Path> classPath = new ArrayList<>(List.of(classes));
        classPath.addAll(module.runtimeClassPath());
        classPath.addAll(extraJars(module));

        List<String> command = new ArrayList<>(scala ? scalac(module, build) : List.of(jdk("javac"), "-proc:none"));
        if (!scala && module.jdkOptions().contains(BuiltModule.PREVIEW)) {
            command.addAll(List.of(BuiltModule.PREVIEW, "--source", Integer.toString(Runtime.version().feature())));
        }
        command.addAll(List.of("-d", classes.toString(), "-classpath",
                join(Stream.of(classPath, module.classPath(), Launch.classPath()).flatMap(List::stream).distinct()
                        .toList())));
        try (Stream<Path> siblings = Files.walk(build.project().resolve(module()).resolve(DIRECTORY))) {
            siblings.map(Path::toString).filter(name -> name.endsWith(scala ? ".scala" : ".java")).sorted()
                    .forEach(command::add);
        }
        build.run(command, log);
        return classPath;
    }

    /** Returns the parts of Heddle that link to a module's libraries, and so belong on its classpath. */
    public static List<Path> extraJars(BuiltModule module) {
        if (!module.uses("kafka-clients")) {
            return List.of();
        }
        return Stream.of("heddle-kafka.jar", "../../../extensions/services/kafka/target/heddle-kafka.jar")
                .map(name -> Launch.classPath().get(0).resolveSibling(name).normalize())
                .filter(Files::exists).toList();
    }

    private static List<String> scalac(BuiltModule module, ProjectBuild build) throws IOException {
        Path api = build.output().resolve("package.scala");
        try (InputStream source = ScenarioFile.class.getResourceAsStream(SCALA_API)) {
            Files.write(api, source.readAllBytes());
        }
        boolean scala3 = module.scalaVersion().startsWith("3");
        String compiler = "org.scala-lang:" + (scala3 ? "scala3-compiler_3:" : "scala-compiler:");
        try {
            return List.of(jdk("java"), "-XX:TieredStopAtLevel=1", "-cp",
                    join(MavenArtifacts.resolve(List.of(compiler + module.scalaVersion()))),
                    scala3 ? "dotty.tools.dotc.Main" : "scala.tools.nsc.Main", api.toString());
        } catch (LoadingException e) {
            throw new UsageException(e);
        }
    }

    private static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    /** Returns a classpath as a compiler takes it. */
    public static String join(List<Path> classPath) {
        return classPath.stream().map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
