package dev.heddle.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreshJvmTest {
    @Test
    void aChildRunsTheJarOnlyIfItHasTheSameMainClass(@TempDir Path directory) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, getClass().getName());
        attributes.put(Attributes.Name.CLASS_PATH, Stream.of(FreshJvm.CLASS_PATH.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString()).collect(Collectors.joining(" ")));
        Path jar = directory.resolve("program.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        Process process = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar", jar.toString()).start();

        assertEquals(List.of("-jar " + jar, jar + " Other"),
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void aChildGetsItsArgumentsUnchangedButNotOnItsCommandLine() throws IOException {
        List<String> arguments = List.of("", "a b", "\"'\\n", "one\ntwo\r\t", "#c", "@file", "*", "");

        FreshJvm.Result child = new FreshJvm(Echo.class.getName()).run(List.of("-Dpassword=secret"), arguments);

        assertEquals(arguments + " secret, listed: false", child.out(), child::err);
    }

    /** A program that prints its arguments and a property, and tells if the process list shows the property. */
    public static final class Echo {
        public static void main(String[] arguments) {
            boolean isListed = ProcessHandle.current().info().commandLine().orElseThrow().contains("password");
            System.out.print(Arrays.asList(arguments) + " " + System.getProperty("password") + ", listed: " + isListed);
        }
    }

    /** Prints the last two words of the commands for two children. */
    public static void main(String[] arguments) {
        for (String mainClass : List.of(FreshJvmTest.class.getName(), "Other")) {
            List<String> command = new FreshJvm(mainClass).command(List.of(), List.of());
            System.out.println(String.join(" ", command.subList(command.size() - 2, command.size())));
        }
    }
}
