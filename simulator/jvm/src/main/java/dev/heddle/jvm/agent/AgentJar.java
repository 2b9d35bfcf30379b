package dev.heddle.jvm.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * The jar that starts the {@link Agent} in a child JVM. Without the jar, the JVM has to attach the agent later, which
 * is slower and prints a warning.
 */
public final class AgentJar {
    private AgentJar() {}

    /**
     * Writes the jar, and returns the flag that loads it. The jar holds only a manifest, because the child has Heddle
     * on its classpath, possibly as a directory.
     */
    public static String flag(Path file) throws IOException {
        return flag(file, Agent.class, new Manifest());
    }

    /** Writes the jar for another agent in this module, for a JVM that does not have Heddle on its classpath. */
    public static String flag(Path file, Class<?> agent) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
                Stream.of(agent, ClassReader.class, ClassNode.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation().toString()).distinct()
                        .collect(Collectors.joining(" ")));
        return flag(file, agent, manifest);
    }

    private static String flag(Path file, Class<?> agent, Manifest manifest) throws IOException {
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", agent.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
        return "-javaagent:" + file.toAbsolutePath();
    }
}
