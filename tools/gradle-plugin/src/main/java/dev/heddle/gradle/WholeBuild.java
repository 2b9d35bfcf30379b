package dev.heddle.gradle;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.runner.Shard;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gradle.api.Action;
import org.gradle.api.GradleException;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.TaskContainer;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.testing.Test;

/**
 * The two root project tasks that run before and after the {@code heddleTest} tasks of all projects. They cannot
 * be actions of {@code heddleTest}, because Gradle skips that task in a project without tests.
 */
record WholeBuild(TaskProvider<Task> start, TaskProvider<Task> end) {
    /** Returns the tasks, and registers them if no other project has. */
    static WholeBuild in(TaskContainer ofRoot) {
        return new WholeBuild(task(ofRoot, "heddleTestStart", WholeBuild::deleteEarlierResults),
                task(ofRoot, "heddleTestEnd", WholeBuild::requireResults));
    }

    /**
     * Runs the start task before compilation, so that a compile error leaves no stale summary. Has no effect on a build
     * without the task.
     */
    void startBeforeCompiling(TaskContainer tasks) {
        // Match by name, because the compile tasks for other languages have no common type.
        tasks.configureEach(task -> {
            if (task.getName().startsWith("compile")) {
                task.mustRunAfter(start);
            }
        });
    }

    void enclose(Test heddleTest) {
        heddleTest.dependsOn(start).finalizedBy(end);
    }

    /** Divides the time among the projects of this build. A project gets more if it has more test files. */
    private static void shareTime(List<Test> heddleTests) {
        double total = heddleTests.stream().mapToInt(WholeBuild::testFiles).sum();
        // A project may have its tests elsewhere, so no share is zero.
        heddleTests.forEach(task -> task.systemProperty(
                "heddle.fractionOfBuild", Math.max(1, testFiles(task)) / Math.max(1, total)));
    }

    private static int testFiles(Test heddleTest) {
        SourceSet tests = heddleTest.getProject().getExtensions().getByType(SourceSetContainer.class)
                .getByName(SourceSet.TEST_SOURCE_SET_NAME);
        return tests.getAllSource().minus(tests.getResources()).getFiles().size();
    }

    private static List<Test> heddleTestsIn(TaskExecutionGraph graph) {
        return graph.getAllTasks().stream().filter(Test.class::isInstance).map(Test.class::cast)
                .filter(task -> task.getName().equals(HeddleGradlePlugin.TASK)).toList();
    }

    /** @param action receives the result directories of the projects whose tests this build runs */
    private static TaskProvider<Task> task(TaskContainer tasks, String name, Action<List<File>> action) {
        if (tasks.getNames().contains(name)) {
            return tasks.named(name);
        }
        return tasks.register(name, task -> {
            List<File> directories = new ArrayList<>();
            task.getProject().getGradle().getTaskGraph().whenReady(graph -> {
                List<Test> heddleTests = heddleTestsIn(graph);
                heddleTests.forEach(test -> directories.add(new File(test.getWorkingDir(), "build/heddle/test")));
                shareTime(heddleTests);
            });
            task.doLast(running -> action.execute(directories));
        });
    }

    private static void deleteEarlierResults(List<File> directories) {
        for (File directory : directories) {
            try {
                OutputFiles.deleteSummaries(directory.toPath());
            } catch (IOException e) {
                throw new GradleException("cannot delete the results of an earlier run in " + directory, e);
            }
        }
    }

    private static void requireResults(List<File> directories) {
        if (directories.stream().noneMatch(WholeBuild::hasResult)) {
            throw new GradleException(
                    "Heddle did not run any tests;"
                            + " see the errors above, or run heddleTest in a project that has tests");
        }
    }

    private static boolean hasResult(File directory) {
        try {
            for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                if (Shard.isFileName(file.getName()) && OutputFiles.isOwn(file.toPath())) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new GradleException("cannot read the results in " + directory, e);
        }
    }
}
