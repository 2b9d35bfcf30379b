package dev.heddle.probe;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A JVM that a build tool has started for its tests.
 *
 * @param flags the flags of the JVM, with the system properties that the tool has set later, and without agents
 * @param tests each {@code CLASS}, or {@code CLASS#TEST} if the tool has left out some tests of the class
 * @param unsupported the names of tests that belong to no class, so that Heddle cannot run them
 */
public record TestLaunch(
        String javaHome, String folder, List<String> flags, Map<String, String> environment, List<String> classPath,
        List<String> tests, List<String> unsupported) implements Serializable {

    void write(Path file) throws IOException {
        try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(file))) {
            out.writeObject(this);
        }
    }

    /** Reads the file that the {@link Probe} has written. */
    public static TestLaunch read(Path file) throws IOException {
        try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(file))) {
            return (TestLaunch) in.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(file + " was written by another version of Heddle", e);
        }
    }
}
