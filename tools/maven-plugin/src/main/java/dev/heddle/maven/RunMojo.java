package dev.heddle.maven;

import java.io.IOException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Runs any Heddle CLI command with the project's test classpath. */
@Mojo(name = "run", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class RunMojo extends HeddleMojo {
    /** The command and its arguments, separated by spaces: <code>report found.schedule</code>. */
    @Parameter(property = "heddle.arguments", required = true)
    private String arguments;

    @Override
    void run() throws IOException, MojoFailureException {
        int exit = show(new Options(arguments.strip().split(" +")));
        if (exit != 0) {
            throw new MojoFailureException("heddle " + arguments + " exited with code " + exit + "; see above");
        }
    }
}
