package dev.heddle.gradle;

import dev.heddle.runner.OperatingSystem;
import dev.heddle.runner.process.JvmFlags;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ResourceBundle;
import org.gradle.api.GradleException;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.dsl.DependencyHandler;
import org.gradle.api.file.FileCollection;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.junit.JUnitOptions;
import org.gradle.api.tasks.testing.logging.TestExceptionFormat;
import org.gradle.api.tasks.testing.logging.TestLogEvent;
import org.gradle.api.tasks.testing.logging.TestLogging;
import org.gradle.testing.jacoco.plugins.JacocoTaskExtension;

/** The {@code dev.heddle} plugin. Its {@code heddleTest} task runs the {@code test} task's tests under Heddle. */
public final class HeddleGradlePlugin implements Plugin<Project> {
    static final String TASK = "heddleTest";
    static final int OLDEST_JAVA = 25;

    private static final ResourceBundle VERSIONS = ResourceBundle.getBundle("dev.heddle.gradle.versions");

    /** Called by Gradle. */
    public HeddleGradlePlugin() {}

    @Override
    public void apply(Project project) {
        project.getPluginManager().withPlugin("java", java -> {
            WholeBuild build = WholeBuild.in(project.getRootProject().getTasks());
            build.startBeforeCompiling(project.getTasks());
            TaskProvider<Test> heddleTest = project.getTasks().register(TASK, Test.class, task -> {
                build.enclose(task);
                task.setGroup("verification");
                task.setDescription("Runs the tests under many schedules, and explains why flaky tests fail.");
            });
            // The build script may configure the two tasks in any order.
            project.afterEvaluate(evaluated -> heddleTest.configure(task -> configure(project, task)));
        });
    }

    private static void configure(Project project, Test task) {
        Test test = project.getTasks().named("test", Test.class).get();
        new InheritedSettings(test, task).apply();
        task.setClasspath(withMissing(test.getClasspath(), libraries(project, test)));
        task.getModularity().getInferModulePath().set(false);
        task.systemProperties(project.getProviders().systemPropertiesPrefixedBy("heddle.").get());
        task.systemProperty("heddle.test", "true");
        String gradle = new File(project.getRootDir(), "gradlew").exists() ? "./gradlew" : "gradle";
        task.systemProperty("heddle.testCommand", gradle + " " + task.getPath() + " --tests '%s'");
        // The result also depends on saved schedules, fresh seeds and time budgets.
        task.getOutputs().upToDateWhen(any -> false);
        prepareJvm(task);
        showExplanations(task.getTestLogging());
        task.addTestListener(new SuiteFailures());
    }

    /** Appends only the libraries that a classpath lacks, so that the tests see only the project's own versions. */
    private static FileCollection withMissing(FileCollection classPath, FileCollection libraries) {
        return classPath.plus(libraries.filter(jar -> !hasAnyVersionOf(jar, classPath)));
    }

    private static boolean hasAnyVersionOf(File jar, FileCollection classPath) {
        return classPath.getFiles().stream().anyMatch(entry -> artifactId(entry).equals(artifactId(jar)));
    }

    private static String artifactId(File jar) {
        return jar.getName().replaceFirst("-\\d.*\\.jar", "");
    }

    private static Configuration libraries(Project project, Test test) {
        DependencyHandler dependencies = project.getDependencies();
        Configuration libraries = project.getConfigurations().detachedConfiguration(
                dependencies.create("dev.heddle:heddle-akka:" + VERSIONS.getString("heddle")),
                dependencies.create("dev.heddle:heddle-pekko:" + VERSIONS.getString("heddle")));
        if (test.getOptions() instanceof JUnitOptions) {
            libraries.getDependencies().addAll(List.of(
                    dependencies.platform("org.junit:junit-bom:" + VERSIONS.getString("junit")),
                    dependencies.create("org.junit.platform:junit-platform-launcher"),
                    dependencies.create("org.junit.vintage:junit-vintage-engine")));
        }
        return libraries;
    }

    private static void prepareJvm(Test task) {
        // One JVM uses all cores, and gives each class fresh static fields.
        task.setMaxParallelForks(1);
        // Settings can come from the test classpath, so the budget is not known yet. The default one is short.
        List<String> flags = new ArrayList<>(JvmFlags.SHORT_RUN.before(task.getAllJvmArgs(), task.getEnvironment()));
        flags.addAll(Objects.requireNonNullElse(task.getJvmArgs(), List.of()));
        task.setJvmArgs(flags);
        if (task.getMaxHeapSize() == null) {
            // Gradle's 512 MB heap is meant for one copy of the classes under test, but each worker has its own.
            task.setMaxHeapSize("2g");
        }
        if (task.getExtensions().findByName("jacoco") instanceof JacocoTaskExtension coverage) {
            coverage.setEnabled(false);
        }
        task.doFirst(running -> {
            if (OperatingSystem.isWindows()) {
                throw new GradleException(OperatingSystem.USE_WSL);
            }
            int java = ((Test) running).getJavaLauncher().get().getMetadata().getLanguageVersion().asInt();
            if (java < OLDEST_JAVA) {
                throw new GradleException("Heddle requires Java " + OLDEST_JAVA
                        + ", but the tests run on Java " + java + "; set the javaLauncher of heddleTest");
            }
        });
    }

    /** Shows failure messages, which contain the explanations, and Heddle's progress and summary. */
    private static void showExplanations(TestLogging logging) {
        logging.setExceptionFormat(TestExceptionFormat.FULL);
        logging.getEvents().addAll(List.of(TestLogEvent.FAILED, TestLogEvent.STANDARD_ERROR));
    }
}
