package dev.heddle.maven;

import dev.heddle.runner.fork.ForkedJvm;
import java.io.IOException;
import java.util.List;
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
        List<String> words = List.of(arguments.strip().split(" +"));
        int exit = jvm().withSettings(values()).runInTerminal(ForkedJvm.withClassPath(words, classPath()));
        if (exit != 0) {
            throw new MojoFailureException("heddle " + arguments + " exited with code " + exit + "; see above");
        }
    }
}
