package dev.heddle.extensions.init;

import dev.heddle.harness.support.file.ProjectDirectory;
import dev.heddle.harness.support.process.ProgramRun;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.BuildTool;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user's build, which compiles a module and reports its classpath. Scenarios may need test libraries, such as H2. */
public record ProjectBuild(Path project, BuildTool tool) {
    private static final int SHOWN_LINES = 20;
    /** Asks for Quarkus's default format, which keeps the service's own classes apart from its libraries. */
    private static final String QUARKUS_FORMAT = "-Dquarkus.package.jar.type=fast-jar";
    /** The properties that filter the reported classpath. A POM may set them for another plugin, such as Dash. */
    private static final List<String> DEPENDENCY_FILTERS = List.of("includeGroupIds", "excludeGroupIds",
            "includeArtifactIds", "excludeArtifactIds", "includeTypes", "excludeTypes", "includeScope", "excludeScope");
    /** Matches the JVM options of a POM's plugins that run the application, and any that unlock a part of the JDK. */
    private static final Pattern OPTIONS_IN_POM =
            Pattern.compile("(?<=<(?:argument|jvmArg|jvmArguments|commandlineArgs)>)[^<]*|--add-\\w+[= ][^\\s<]+|"
                    + BuiltModule.PREVIEW);
    private static final String GRADLE_SCRIPT = """
            allprojects {
                if (projectDir == gradle.startParameter.currentDir) {
                    tasks.register('describeForHeddle') {
                        def classPath = project.sourceSets.main.output + project.configurations.testRuntimeClasspath
                        def options = project.extensions.findByName('application')?.applicationDefaultJvmArgs ?: []
                        dependsOn classPath
                        doLast {
                            options.each { println "* $it" }
                            println classPath.asPath
                        }
                    }
                }
            }
            """;

    /** @throws UsageException if the directory has no build file */
    public static ProjectBuild in(Path project) {
        BuildTool tool = BuildTool.in(project);
        if (tool == BuildTool.OTHER) {
            throw new UsageException("cannot find pom.xml, build.gradle or build.sbt in " + project.toAbsolutePath()
                    + "; run this command in the root directory of your project");
        }
        return new ProjectBuild(project, tool);
    }

    /** Returns the directory for Heddle's files. */
    public Path output() {
        return project.resolve(tool.output()).resolve("heddle");
    }

    /**
     * Compiles a module with the project's own build tool.
     *
     * @param log receives the last lines of a failed build
     * @throws UsageException if the build fails
     */
    public BuiltModule build(Path module, Consumer<String> log) throws IOException {
        List<String> printed = run(command(module), log);
        ProjectDirectory files = new ProjectDirectory(project);
        List<String> options = new ArrayList<>(words(files.read(project.resolve(".jvmopts"))));
        String classPath;
        if (tool == BuildTool.MAVEN) {
            Path target = project.resolve(module).resolve("target");
            classPath = target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path"));
            String poms = files.read(project.resolve("pom.xml")) + files.read(target.resolveSibling("pom.xml"));
            OPTIONS_IN_POM.matcher(poms).results().forEach(found -> options.addAll(words(found.group())));
        } else {
            classPath = printed.stream().filter(line -> line.startsWith("/")).reduce("", (earlier, last) -> last);
            printed.stream().filter(line -> line.startsWith("* ")).forEach(line -> options.add(line.substring(2)));
        }
        options.removeIf(option -> option.contains("${"));
        return new BuiltModule(project, module, Stream.of(classPath.split(File.pathSeparator)).map(Path::of)
                .filter(Files::exists).toList(), options);
    }

    private static List<String> words(String text) {
        return List.of(text.replaceAll("(?m)^\\s*#.*", "").strip().split("\\s+"));
    }

    private List<String> command(Path module) throws IOException {
        String directory = module.toString().isEmpty() ? "." : module.toString();
        // Quarkus generates much of a service's code when it packages the service.
        boolean isPackaged = MainClass.isQuarkusModule(project, module);
        if (tool == BuildTool.MAVEN) {
            List<String> command =
                    new ArrayList<>(List.of(program("mvnw", "mvn"), "-B", "-q", "-pl", directory, "-am"));
            command.addAll(isPackaged ? List.of("package", "-DskipTests", QUARKUS_FORMAT) : List.of("test-compile"));
            command.addAll(List.of("dependency:build-classpath", "-Dmdep.outputFile=target/class-path"));
            DEPENDENCY_FILTERS.forEach(filter -> command.add("-D" + filter + "="));
            return command;
        } else if (tool == BuildTool.GRADLE) {
            Path script = Files.writeString(Files.createDirectories(output()).resolve("init.gradle"), GRADLE_SCRIPT);
            List<String> command = new ArrayList<>(List.of(program("gradlew", "gradle"), "--no-daemon", "-q", "-p",
                    directory, "-I", script.toAbsolutePath().toString()));
            if (isPackaged) {
                command.addAll(List.of("quarkusBuild", QUARKUS_FORMAT));
            }
            command.add("describeForHeddle");
            return command;
        }
        String scope = directory.equals(".") ? "" : sbtProject(module) + "/";
        return List.of(program("sbt", "sbt"), "-batch", "-no-colors", "print " + scope + "Compile/run/javaOptions",
                "export " + scope + "Test/dependencyClasspath");
    }

    /** Runs a program in the project's directory, and returns its output. */
    List<String> run(List<String> command, Consumer<String> log) throws IOException {
        Path file = Files.createDirectories(output()).resolve("build.log");
        int exit = ProgramRun.of(new ProcessBuilder(command).directory(project.toAbsolutePath().toFile())
                .redirectErrorStream(true).redirectOutput(file.toFile())).exit();
        List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
        if (exit != 0) {
            lines.stream().skip(Math.max(0, lines.size() - SHOWN_LINES)).forEach(log);
            throw new UsageException("the build failed; fix the errors above, or set JAVA_HOME if it needs a JDK other"
                    + " than " + Runtime.version().feature() + " (the whole output is in " + file + ")");
        }
        return lines;
    }

    private String program(String wrapper, String installed) {
        Path script = project.resolve(wrapper);
        return Files.isRegularFile(script) && Files.isExecutable(script) ? "./" + wrapper : installed;
    }

    /** Returns the name of the value that defines a module, as in {@code val api = project.in(file("shop-api"))}. */
    private String sbtProject(Path module) throws IOException {
        Matcher definition = Pattern.compile("val\\s+`?([\\w-]+)`?[\\w\\s:]*=[\\s(]*project[\\s.]+in[\\s(]+file\\(\""
                + Pattern.quote(module.toString()) + "\"").matcher(Files.readString(project.resolve("build.sbt")));
        return definition.find() ? definition.group(1) : module.getFileName().toString();
    }
}
