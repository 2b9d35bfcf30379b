package dev.heddle.maven;

import java.io.IOException;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/** Fails the build if the goal <code>fuzz</code> found a violation, or did not run. */
@Mojo(name = "verify", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
final class VerifyMojo extends HeddleMojo {
    @Override
    void run() throws IOException, MojoFailureException {
        List<String> failures = failureFile().lines();
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join(System.lineSeparator(), failures) + System.lineSeparator()
                    + "see above, and the reports in " + relative(reports()));
        } else if (!failureFile().wasSearched()) {
            throw new MojoFailureException("no scenario was checked, because the goal fuzz has not run in this build;"
                    + " add it to the plugin's execution, before verify");
        }
    }
}
