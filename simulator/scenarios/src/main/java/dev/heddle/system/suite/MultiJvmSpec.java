package dev.heddle.system.suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The test class {@code NAMEMultiJvmNode1} and the others that begin with {@code NAMEMultiJvm}, which run at the same
 * time, each in its own JVM. The names, their order and the system properties are those of
 * <a href="https://github.com/sbt/sbt-multi-jvm">sbt-multi-jvm</a>.
 *
 * @param name the part of the class names before {@code MultiJvm}, with the package
 * @param nodeClasses the names of the classes, in alphabetical order
 */
public record MultiJvmSpec(String name, List<String> nodeClasses) {
    private static final String MARKER = "MultiJvm";
    private static final String FIRST_NODE = MARKER + "Node1";
    private static final String CLASS_FILE = ".class";
    private static final Pattern NODE_CLASS = Pattern.compile("(.*[^.])" + MARKER + "(?!\\w*Tests?$)\\w+");
    /** Matches the words that the usual base trait of a spec adds to the name of each test. */
    private static final Pattern NODE_IN_NAME = Pattern.compile(" \\(on node '[^']*', class \\S+\\)");
    private static final Pattern PROPERTY_OPTION = Pattern.compile("(?<!\\S)-D([^=\\s]+)=?(\\S*)");

    public MultiJvmSpec {
        nodeClasses = List.copyOf(nodeClasses);
    }

    /** Returns the name of the class that each spec must have. */
    public static String firstNodeOf(String name) {
        return name + FIRST_NODE;
    }

    /** Returns the name of the spec that a class would belong to, if it is named like a node class. */
    public static Optional<String> nameOf(String className) {
        Matcher nodeClass = NODE_CLASS.matcher(className);
        return nodeClass.matches() ? Optional.of(nodeClass.group(1)) : Optional.empty();
    }

    /** Returns the name that a test has in all JVMs, given its name in one of them. */
    static String commonName(String test) {
        return NODE_IN_NAME.matcher(test).replaceAll("");
    }

    /** Returns the spec with the given name, if a loader has its first node class. Initializes no class. */
    public static Optional<MultiJvmSpec> find(String name, ClassLoader loader) {
        URL firstNode = loader.getResource(resource(firstNodeOf(name), CLASS_FILE));
        if (firstNode == null) {
            return Optional.empty();
        }
        String packagePrefix = name.substring(0, name.lastIndexOf('.') + 1);
        return Optional.of(new MultiJvmSpec(name, filesBeside(firstNode).stream()
                .filter(file -> file.endsWith(CLASS_FILE)).map(file -> packagePrefix + file.replace(CLASS_FILE, ""))
                .filter(type -> nameOf(type).equals(Optional.of(name)))
                .filter(type -> type.equals(firstNodeOf(name)) || canBeCreated(type, loader)).sorted().toList()));
    }

    /** Returns the names of the files in the directory of a resource, which may be in a jar. */
    private static List<String> filesBeside(URL resource) {
        try {
            if (!(resource.openConnection() instanceof JarURLConnection inJar)) {
                return filesBeside(Path.of(resource.toURI()));
            }
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(inJar.getJarFileURL().toURI()))) {
                return filesBeside(jar.getPath("/", inJar.getEntryName()));
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot list the classes beside " + resource, e);
        }
    }

    private static List<String> filesBeside(Path file) throws IOException {
        try (Stream<Path> files = Files.list(file.resolveSibling(""))) {
            return files.map(one -> one.getFileName().toString()).toList();
        }
    }

    /** Returns false for a base class or a Scala object, which may be named like a node class. */
    private static boolean canBeCreated(String className, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(className, false, loader);
            return !Modifier.isAbstract(type.getModifiers())
                    && Stream.of(type.getDeclaredConstructors()).anyMatch(one -> one.getParameterCount() == 0);
        } catch (ClassNotFoundException | LinkageError reportedWhenItRuns) {
            return true;
        }
    }

    /** Returns the name of the resource with the JVM options of a node class, which lies beside the class file. */
    public static String optionsResource(String nodeClass) {
        return resource(nodeClass, ".opts");
    }

    private static String resource(String className, String extension) {
        return className.replace('.', '/') + extension;
    }

    /**
     * Returns the system properties of one JVM: its place in the spec, and the {@code -D} options in its
     * {@linkplain #optionsResource options file}.
     *
     * @param index the 0-based position in {@link #nodeClasses}
     */
    public SortedMap<String, String> properties(int index, ClassLoader loader) {
        SortedMap<String, String> properties = new TreeMap<>();
        properties.put("multinode.max-nodes", Integer.toString(nodeClasses.size()));
        properties.put("multinode.index", Integer.toString(index));
        properties.put("multinode.host", "localhost");
        properties.put("multinode.server-host", "localhost");
        PROPERTY_OPTION.matcher(options(nodeClasses.get(index), loader)).results()
                .forEach(option -> properties.put(option.group(1), option.group(2)));
        return properties;
    }

    private static String options(String nodeClass, ClassLoader loader) {
        try (InputStream file = loader.getResourceAsStream(optionsResource(nodeClass))) {
            return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + optionsResource(nodeClass), e);
        }
    }
}
