package dev.heddle.extensions.init;

import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** A loader for a module's resources. It follows no link that leaves both the project and the classpath. */
final class ResourceLoader extends URLClassLoader {
    private final List<ProjectDirectory> readable = new ArrayList<>();

    ResourceLoader(ProjectDirectory project, List<Path> classPath) throws IOException {
        super(new URL[0], ClassLoader.getPlatformClassLoader());
        readable.add(project);
        for (Path entry : classPath) {
            addURL(entry.toUri().toURL());
            readable.add(new ProjectDirectory(entry));
        }
    }

    @Override
    public URL findResource(String name) {
        URL found = super.findResource(name);
        return found != null && isReadable(found) ? found : null;
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        List<URL> found = Collections.list(super.findResources(name));
        return Collections.enumeration(found.stream().filter(this::isReadable).toList());
    }

    private boolean isReadable(URL resource) {
        if (!resource.getProtocol().equals("file")) {
            return true;
        }
        try {
            Path file = Path.of(resource.toURI());
            return readable.stream().anyMatch(directory -> directory.contains(file));
        } catch (URISyntaxException invalid) {
            return false;
        }
    }
}
