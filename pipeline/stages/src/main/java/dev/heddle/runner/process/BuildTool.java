package dev.heddle.runner.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The build tool of the project in the working directory. */
public enum BuildTool {
    MAVEN("target", "mvn test -Dtest='%1$s#%2$s' -Dheddle.schedule=%3$s"),
    GRADLE("build", "HEDDLE_SCHEDULE=%3$s ./gradlew cleanTest test --tests '%1$s'"),
    SBT("target", "HEDDLE_SCHEDULE=%3$s sbt 'testOnly %1$s'"),
    OTHER("target", "run this test with the environment variable HEDDLE_SCHEDULE=%3$s");

    private final String output;
    private final String command;

    BuildTool(String output, String command) {
        this.output = output;
        this.command = command;
    }

    public static BuildTool present() {
        // A Gradle project need not have its own build file, and may also have a POM.
        return System.getProperty("org.gradle.test.worker") != null ? GRADLE : in(Path.of(""));
    }

    /** Returns the tool whose build file is in a directory. */
    public static BuildTool in(Path directory) {
        if (Files.exists(directory.resolve("pom.xml"))) {
            return MAVEN;
        } else if (Stream.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
                .map(directory::resolve).anyMatch(Files::exists)) {
            return GRADLE;
        }
        return Files.exists(directory.resolve("build.sbt")) ? SBT : OTHER;
    }

    /** Returns the directory for generated files. */
    public Path output() {
        return Path.of(output);
    }

    /** Returns the command that runs one test with a single schedule. */
    public String replay(String testClass, String method, Path schedule) {
        return String.format(command, testClass, method, schedule);
    }
}
