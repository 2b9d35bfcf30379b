package dev.heddle.maven;

import java.io.IOException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.project.MavenProject;

/**
 * Deletes old summaries from the <code>test</code> goal in all modules, so that none survives a compile error.
 * That goal invokes this one before compiling.
 */
@Mojo(name = "prepare", defaultPhase = LifecyclePhase.VALIDATE, threadSafe = true)
final class PrepareMojo extends HeddleMojo {
    @Override
    void run() throws IOException {
        // Only the first module deletes them; later modules would delete this build's results.
        if (session().getRepositorySession().getData().set(PrepareMojo.class.getName(), null, true)) {
            for (MavenProject module : modules()) {
                deleteSummaries("test", module);
            }
        }
    }
}
