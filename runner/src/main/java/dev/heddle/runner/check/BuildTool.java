package dev.heddle.runner.check;

import java.nio.file.Files;
import java.nio.file.Path;

/** The build tool of the project in the working folder. */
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
        // A project of Gradle need not have a build file of its own, and may have a POM too.
        if (System.getProperty("org.gradle.test.worker") != null) {
            return GRADLE;
        } else if (Files.exists(Path.of("pom.xml"))) {
            return MAVEN;
        } else if (Files.exists(Path.of("build.gradle")) || Files.exists(Path.of("build.gradle.kts"))) {
            return GRADLE;
        }
        return Files.exists(Path.of("build.sbt")) ? SBT : OTHER;
    }

    /** Returns the folder for generated files. */
    public Path output() {
        return Path.of(output);
    }

    /** Returns the command that runs one test with a single schedule. */
    public String replay(String testClass, String method, Path schedule) {
        return String.format(command, testClass, method, schedule);
    }
}
