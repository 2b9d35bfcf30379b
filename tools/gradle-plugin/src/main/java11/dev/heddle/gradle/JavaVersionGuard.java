package dev.heddle.gradle;

import org.gradle.api.GradleException;
import org.gradle.api.Plugin;
import org.gradle.api.Project;

/**
 * The class that Gradle loads for the plugin's id. It is compiled for an old release, so that a build on an older JDK
 * fails with a sentence.
 */
public final class JavaVersionGuard implements Plugin<Project> {
    /** Called by Gradle. */
    public JavaVersionGuard() {}

    @Override
    public void apply(Project project) {
        if (Runtime.version().feature() < HeddleGradlePlugin.OLDEST_JAVA) {
            throw new GradleException("heddle: " + System.getProperty("java.home") + " is Java "
                    + System.getProperty("java.version") + "; run Gradle with JDK " + HeddleGradlePlugin.OLDEST_JAVA);
        }
        project.getPluginManager().apply(HeddleGradlePlugin.class);
    }
}
