package dev.heddle.system.suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The test classes {@code NAMEMultiJvmNode1}, {@code NAMEMultiJvmNode2} and so on, which run at the same time, each in
 * its own JVM. The names and the system properties are those of
 * <a href="https://github.com/sbt/sbt-multi-jvm">sbt-multi-jvm</a>.
 *
 * @param name the part of the class names before {@code MultiJvm}, with the package
 * @param nodeClasses the names of the classes, in the order of their numbers
 */
public record MultiJvmSpec(String name, List<String> nodeClasses) {
    private static final String MARKER = "MultiJvmNode";
    private static final Pattern NODE_CLASS = Pattern.compile("(.+)" + MARKER + "[1-9][0-9]?");
    /** Matches the words that the usual base trait of a spec adds to the name of each test. */
    private static final Pattern NODE_IN_NAME = Pattern.compile(" \\(on node '[^']*', class \\S+\\)");
    private static final int MAX_NUMBER = 99;
    private static final Pattern PROPERTY_OPTION = Pattern.compile("(?<!\\S)-D([^=\\s]+)=?(\\S*)");

    public MultiJvmSpec {
        nodeClasses = List.copyOf(nodeClasses);
    }

    /** Returns the name of the spec that a node class belongs to, or empty for any other class. */
    public static Optional<String> nameOf(String className) {
        Matcher nodeClass = NODE_CLASS.matcher(className);
        return nodeClass.matches() ? Optional.of(nodeClass.group(1)) : Optional.empty();
    }

    /** Returns the name that a test has in all JVMs, given its name in one of them. */
    static String commonName(String test) {
        return NODE_IN_NAME.matcher(test).replaceAll("");
    }

    /** Returns the spec with the given name, if a loader has its first node class. Loads no class. */
    public static Optional<MultiJvmSpec> find(String name, ClassLoader loader) {
        if (!exists(name + MARKER + 1, loader)) {
            return Optional.empty();
        }
        return Optional.of(new MultiJvmSpec(name, IntStream.rangeClosed(1, MAX_NUMBER)
                .mapToObj(number -> name + MARKER + number).filter(type -> exists(type, loader)).toList()));
    }

    private static boolean exists(String className, ClassLoader loader) {
        return loader.getResource(resource(className, ".class")) != null;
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
