package dev.heddle.loading;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.stream.Stream;

/** An ordered list of directories and jars, kept open, in which classes and resources are looked up. */
final class ClassPath implements AutoCloseable {

    /** The classpath length from which an index of packages pays off. */
    static final int MIN_INDEXED_ENTRIES = 32;

    private static final Attributes.Name ADD_OPENS = new Attributes.Name("Add-Opens");

    private final List<ClassPathEntry> entries;
    /** The entries that contain classes of each package, in order, or null until a class is looked up. */
    private volatile Map<String, List<ClassPathEntry>> byPackage;
    private volatile boolean closed;

    private ClassPath(List<ClassPathEntry> entries) {
        this.entries = entries;
    }

    /**
     * Opens directories and jars, and the jars that their manifests or a {@link QuarkusPackage} add. Heddle's own
     * distribution is left out.
     */
    static ClassPath open(List<Path> paths) {
        List<ClassPathEntry> entries = new ArrayList<>();
        Set<Path> seen = new LinkedHashSet<>();
        Deque<Path> todo = new ArrayDeque<>();
        try {
            for (Path path : paths) {
                requireUsable(path, "classpath");
                todo.add(path);
                while (!todo.isEmpty()) {
                    Path next = todo.poll().toAbsolutePath().normalize();
                    if (!Files.exists(next)) {
                        continue;
                    }
                    if (seen.add(next)) {
                        ClassPathEntry entry = ClassPathEntry.open(next);
                        todo.addAll(manifestClassPath(entry));
                        todo.addAll(QuarkusPackage.jarsLaunchedBy(next));
                        if (isDistribution(entry)) {
                            entry.close();
                        } else {
                            entries.add(entry);
                        }
                    }
                }
            }
        } catch (RuntimeException e) {
            new ClassPath(entries).close();
            throw e;
        }
        return new ClassPath(entries);
    }

    /** Returns this classpath followed by more directories and jars. Closing the result closes all of them. */
    ClassPath followedBy(List<Path> paths) {
        return new ClassPath(Stream.concat(entries.stream(), open(paths).entries.stream()).toList());
    }

    private static boolean isDistribution(ClassPathEntry entry) {
        return entry.has(Library.AKKA.mainClass()) && entry.has("dev/heddle/loading/TargetClassPath.class");
    }

    static void requireUsable(Path path, String source) {
        if (!Files.exists(path)) {
            throw new LoadingException(source + ": cannot find '" + path + "' (in " + Path.of("").toAbsolutePath()
                    + "); correct the path, or build the project first");
        }
        if (!Files.isDirectory(path) && !ClassPathEntry.looksLikeZip(path)) {
            throw new LoadingException(source + ": '" + path + "' is neither a directory of classes nor a jar; "
                    + "separate entries with '" + File.pathSeparator + "'");
        }
    }

    private static List<Path> manifestClassPath(ClassPathEntry entry) {
        String text = entry.manifestAttribute(Attributes.Name.CLASS_PATH);
        if (text == null) {
            return List.of();
        }
        List<Path> paths = new ArrayList<>();
        for (String item : text.trim().split("\\s+")) {
            try {
                URI uri = entry.path().toUri().resolve(new URI(item));
                if ("file".equals(uri.getScheme())) {
                    paths.add(Path.of(uri));
                }
            } catch (URISyntaxException | IllegalArgumentException e) {
                // Like the JVM, ignore entries that are not valid paths.
            }
        }
        return paths;
    }

    /** Returns the JDK packages that {@code java -jar} would open for the executable jars among the entries. */
    List<String> openedPackages() {
        return entries.stream().filter(entry -> entry.manifestAttribute(Attributes.Name.MAIN_CLASS) != null)
                .flatMap(entry -> Stream.ofNullable(entry.manifestAttribute(ADD_OPENS)))
                .flatMap(list -> Stream.of(list.strip().split("\\s+"))).toList();
    }

    void requireOpen(String resource) {
        if (closed) {
            throw new IllegalStateException("cannot load " + resource + ": the classpath is closed");
        }
    }

    /** Returns the first entry that contains the resource, or null. */
    ClassPathEntry find(String resource) {
        requireOpen(resource);
        for (ClassPathEntry entry : candidates(resource)) {
            if (entry.has(resource)) {
                return entry;
            }
        }
        return null;
    }

    /** Returns the entries that may contain a resource. Asking hundreds of jars for each class would be slow. */
    private List<ClassPathEntry> candidates(String resource) {
        if (entries.size() < MIN_INDEXED_ENTRIES || !resource.endsWith(".class") || resource.startsWith("META-INF/")) {
            return entries;
        }
        if (byPackage == null) {
            Map<String, List<ClassPathEntry>> index = new HashMap<>();
            entries.forEach(entry -> entry.classes().map(ClassPath::packageOf).distinct()
                    .forEach(name -> index.computeIfAbsent(name, any -> new ArrayList<>()).add(entry)));
            byPackage = index;
        }
        return byPackage.getOrDefault(packageOf(resource), List.of());
    }

    /** Returns the directory of a resource or an internal class name, including the final slash. */
    static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    byte[] read(String resource) {
        ClassPathEntry entry = find(resource);
        return entry == null ? null : entry.read(resource);
    }

    List<URL> urls(String resource) {
        return entries.stream().filter(entry -> entry.has(resource)).map(entry -> entry.url(resource)).toList();
    }

    List<ClassPathEntry> entries() {
        return entries;
    }

    /** Returns the dotted names of all classes. */
    Stream<String> classNames() {
        return entries.stream().flatMap(ClassPathEntry::classes).map(ClassPath::className);
    }

    static String className(String resource) {
        return resource.substring(0, resource.length() - ".class".length()).replace('/', '.');
    }

    @Override
    public void close() {
        closed = true;
        entries.forEach(ClassPathEntry::close);
    }

    static UncheckedIOException unreadable(Path path, IOException e) {
        return new UncheckedIOException("cannot read " + path + ": " + e.getMessage(), e);
    }
}
