package dev.heddle.runner.suite;

import dev.heddle.loading.TargetClassPath;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds a test's classpath, regardless of the build tool or IDE. */
public final class TestClassPath {
    private TestClassPath() {}

    /**
     * Returns the existing directories and jars. Entries from the test's own loader come first, because the JVM's
     * classpath may be the build tool's, with different versions of the same classes.
     */
    public static List<Path> of(Class<?> test) {
        Set<Path> paths = new LinkedHashSet<>();
        for (ClassLoader loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof URLClassLoader urls) {
                for (URL url : urls.getURLs()) {
                    add(url, paths);
                }
            }
        }
        CodeSource source = test.getProtectionDomain().getCodeSource();
        if (source != null) {
            add(source.getLocation(), paths);
        }
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            paths.addAll(TargetClassPath.parseClassPath(System.getProperty(property, "")));
        }
        List<Path> usable = new ArrayList<>(paths);
        usable.removeIf(path -> !Files.isDirectory(path) && !path.toString().endsWith(".jar"));
        usable.removeIf(Files::notExists);
        return usable;
    }

    private static void add(URL url, Set<Path> paths) {
        if (url != null && "file".equals(url.getProtocol())) {
            try {
                paths.add(Path.of(url.toURI()));
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException("classpath entry " + url + " is not a file", e);
            }
        }
    }
}
