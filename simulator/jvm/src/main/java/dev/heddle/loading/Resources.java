package dev.heddle.loading;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;

/** Access to the resources of a class loader. */
final class Resources {
    private Resources() {}

    /** Returns the content of a resource, or null if the loader has no such resource. */
    static byte[] bytes(ClassLoader loader, String resource) {
        try (InputStream in = loader.getResourceAsStream(resource)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }

    /** Returns the jar or directory that holds a resource, or null if the loader has no such resource. */
    static Path location(ClassLoader loader, String resource) {
        URL url = loader.getResource(resource);
        return url == null ? null : location(url, resource);
    }

    static byte[] bytes(URL resource) {
        try (InputStream in = resource.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }

    /** Returns the jar or directory that holds the resource at a URL. */
    static Path location(URL url, String resource) {
        try {
            if (url.openConnection() instanceof JarURLConnection jar) {
                return Path.of(jar.getJarFileURL().toURI());
            }
            Path directory = Path.of(url.toURI());
            for (int depth = resource.split("/").length; depth > 0; depth--) {
                directory = directory.getParent();
            }
            return directory;
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot locate " + url, e);
        }
    }

    static URL url(URI uri) {
        try {
            return uri.toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
