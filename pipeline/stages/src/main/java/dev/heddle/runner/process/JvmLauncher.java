package dev.heddle.runner.process;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The launcher of child JVMs. It passes their arguments in a file, which can hold a classpath of any length, and keeps
 * properties with passwords out of the process list. A child exits if this JVM is killed.
 *
 * @param argumentFile the file to write, in a private directory that the caller deletes
 */
public record JvmLauncher(Path javaHome, Path argumentFile) {
    /** The charset in which {@code java} reads its arguments. */
    private static final Charset OF_ARGUMENTS = Charset.forName(System.getProperty("sun.jnu.encoding"));

    /**
     * Starts a JVM.
     *
     * @param process has the child's directory, environment and streams
     * @param arguments the JVM's options, the main class or jar, and the program's arguments
     */
    public Process start(ProcessBuilder process, List<String> arguments) throws IOException {
        String lines = arguments.stream().map(word -> quoted(word) + "\n").collect(Collectors.joining());
        Files.write(argumentFile, lines.getBytes(OF_ARGUMENTS));
        ParentProcess.bindToThisJvm(process);
        return process.command(javaHome.resolve("bin/java").toString(), "@" + argumentFile.toAbsolutePath()).start();
    }

    private static String quoted(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
    }
}
