package dev.heddle.runner.run;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.search.Joining;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;

/** Loads the implementation of {@code --join} from a separate jar, because only {@code --join} needs Hazelcast. */
final class JoinJar {
    private static final String NAME = "heddle-join.jar";

    private JoinJar() {}

    /** Loads the implementation from the classpath, or from the jar next to {@code heddle.jar}. */
    static Joining load() {
        return ServiceLoader.load(Joining.class, JoinJar.class.getClassLoader()).findFirst().orElseGet(JoinJar::beside);
    }

    private static Joining beside() {
        Path jar = Launch.classPath().get(0).resolveSibling(NAME);
        if (!Files.exists(jar)) {
            throw new UsageException("--join requires " + NAME + " next to " + jar.resolveSibling("heddle.jar")
                    + "; 'mvn package -pl tools/join -am' builds both");
        }
        try {
            // The application cannot see this loader, so the application is free to use its own version of Hazelcast.
            ClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, JoinJar.class.getClassLoader());
            return ServiceLoader.load(Joining.class, loader).findFirst().orElseThrow();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
