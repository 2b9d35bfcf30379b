package dev.heddle.probe;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A JVM that a build tool has started for its tests.
 *
 * @param flags the JVM flags, including the system properties that the tool set later but excluding agents
 * @param tests each {@code CLASS}, or {@code CLASS#TEST} if the tool excluded some of the class's tests
 * @param unsupported the names of tests that belong to no class, so that Heddle cannot run them
 */
public record TestLaunch(
        String javaHome, String directory, List<String> flags, Map<String, String> environment, List<String> classPath,
        List<String> tests, List<String> unsupported) {

    private static final String FAILURE = "failure";

    /** Writes a properties file, in which the elements of a list have keys such as {@code flags.0}. */
    void write(Path file) throws IOException {
        Properties values = new Properties();
        values.putAll(Map.of("javaHome", javaHome, "directory", directory));
        Map.of("flags", flags, "variables", List.copyOf(environment.keySet()), "classPath", classPath, "tests", tests,
                "unsupported", unsupported).forEach(
                        (name, list) -> IntStream.range(0, list.size())
                                .forEach(i -> values.put(name + "." + i, list.get(i))));
        environment.forEach((name, value) -> values.put("environment." + name, value));
        store(values, file);
    }

    /** Writes a file for which {@link #read} throws an exception with a message. */
    static void writeFailure(String message, Path file) throws IOException {
        Properties values = new Properties();
        values.put(FAILURE, message);
        store(values, file);
    }

    private static void store(Properties values, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            values.store(out, null);
        }
    }

    /**
     * Reads the file that the {@link Probe} wrote.
     *
     * @throws IOException if reading fails or the probe could not list the tests
     */
    public static TestLaunch read(Path file) throws IOException {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            values.load(in);
        }
        if (values.containsKey(FAILURE)) {
            throw new IOException(values.getProperty(FAILURE));
        }
        Map<String, String> environment = new TreeMap<>();
        list(values, "variables").forEach(name -> environment.put(name, values.getProperty("environment." + name)));
        return new TestLaunch(values.getProperty("javaHome"), values.getProperty("directory"), list(values, "flags"),
                environment, list(values, "classPath"), list(values, "tests"), list(values, "unsupported"));
    }

    private static List<String> list(Properties values, String name) {
        return IntStream.range(0, values.size()).mapToObj(i -> values.getProperty(name + "." + i))
                .takeWhile(Objects::nonNull).toList();
    }
}
