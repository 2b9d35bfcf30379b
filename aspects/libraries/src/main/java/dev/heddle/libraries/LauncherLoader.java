package dev.heddle.libraries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;

/**
 * The lookups of a launcher's class loader whose jars Heddle has put on the classpath. There, the classes are woven,
 * and are loaded only once for all processes. The loader still defines the classes of any other jar.
 */
public final class LauncherLoader {
    private LauncherLoader() {}

    /** Returns a class from the classpath, or null. */
    public static Class<?> fromClassPath(ClassLoader loader, String name) {
        try {
            return loader.getParent().loadClass(name);
        } catch (ClassNotFoundException missing) {
            return null;
        }
    }

    /** Returns the loader's own resources without those that its parent lists, so that none is listed twice. */
    public static Enumeration<URL> notOnClassPath(ClassLoader loader, String name, Enumeration<URL> own) {
        try {
            List<String> listed = Collections.list(loader.getParent().getResources(name)).stream()
                    .map(LauncherLoader::jarOf).toList();
            return Collections.enumeration(
                    Collections.list(own).stream().filter(url -> !listed.contains(jarOf(url))).toList());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the resource " + name, e);
        }
    }

    /** Returns the path of a resource's jar. The URLs of two loaders may differ in their slashes and escapes. */
    private static String jarOf(URL resource) {
        String jar = resource.getPath().replaceFirst("!/.*", "");
        return Objects.requireNonNullElse(URI.create(jar).normalize().getPath(), jar);
    }
}
