package dev.heddle.cli.init;

import static dev.heddle.runner.process.Launch.quoted;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.BuildTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's project build, which is queried for the application's classpath. The classpath includes test dependencies,
 * because a scenario may need some, such as H2.
 */
record ProjectBuild(Path project, BuildTool tool) {
    private static final Path GRADLE_FILE = Path.of("src/heddle/class-path.gradle");
    private static final String GRADLE_SCRIPT = """
            // An init script with a task that builds the current project, and prints its classpath.
            allprojects {
                if (projectDir == gradle.startParameter.currentDir) {
                    tasks.register('printClassPath') {
                        def classPath = project.sourceSets.main.output + project.configurations.testRuntimeClasspath
                        dependsOn classPath
                        doLast { println classPath.filter { it.exists() }.asPath }
                    }
                }
            }
            """;

    static ProjectBuild in(Path project) {
        BuildTool tool = BuildTool.in(project);
        if (tool == BuildTool.OTHER) {
            throw new UsageException("cannot find pom.xml, build.gradle or build.sbt in " + project.toAbsolutePath()
                    + "; run init in the root directory of your project");
        }
        return new ProjectBuild(project, tool);
    }

    /** Returns the contents of the files that the commands need, by their paths in the project. */
    Map<Path, String> files() {
        return tool == BuildTool.GRADLE ? Map.of(GRADLE_FILE, GRADLE_SCRIPT) : Map.of();
    }

    /** Returns the shell commands that build a module, and put its classpath into the variable {@code APP}. */
    List<String> commands(Path module) throws IOException {
        boolean root = module.toString().isEmpty();
        String directory = quoted(module.toString());
        if (tool == BuildTool.MAVEN) {
            String target = quoted(module.resolve("target").toString());
            return List.of(
                    program("mvnw", "mvn") + " -q" + (root ? "" : " -pl " + directory + " -am") + " compile"
                            + " dependency:build-classpath -Dmdep.outputFile=target/class-path",
                    "APP=" + target + "/classes:$(cat " + target + "/class-path)");
        } else if (tool == BuildTool.GRADLE) {
            // Gradle resolves the script's path against the module directory.
            return List.of("APP=$(" + program("gradlew", "gradle") + " -q" + (root ? "" : " -p " + directory) + " -I "
                    + module.relativize(GRADLE_FILE) + " printClassPath | tail -n 1)");
        }
        String scope = root ? "" : sbtProject(module) + "/";
        // The first command shows compiler errors, which sbt prints to standard output.
        return List.of("sbt " + quoted(scope + "compile"),
                "APP=$(sbt -batch -no-colors " + quoted("export " + scope + "Test/dependencyClasspath")
                        + " | tail -n 1)");
    }

    private String program(String wrapper, String installed) {
        return Files.isExecutable(project.resolve(wrapper)) ? "./" + wrapper : installed;
    }

    /** Returns the name of the value that defines a module, as in {@code val api = project.in(file("shop-api"))}. */
    private String sbtProject(Path module) throws IOException {
        Matcher definition = Pattern.compile("val\\s+`?([\\w-]+)`?[\\w\\s:]*=[\\s(]*project[\\s.]+in[\\s(]+file\\(\""
                + Pattern.quote(module.toString()) + "\"").matcher(Files.readString(project.resolve("build.sbt")));
        return definition.find() ? definition.group(1) : module.getFileName().toString();
    }
}
