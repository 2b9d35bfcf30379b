package dev.heddle.maven;

import dev.heddle.jvm.agent.AgentJar;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs Heddle's command line in a separate JVM.
 *
 * @param classPath the classpath of Heddle itself
 * @param flags the JVM flags
 * @param log receives the lines of standard error
 */
record CommandLine(List<Path> classPath, List<String> flags, Host host, Consumer<String> log) {
    /**
     * The flags for a command that takes less than about 20 s, where the optimizing compiler costs more than it saves.
     * Without that compiler, the JVM would reserve too little space for the code cache.
     */
    static final List<String> SHORT_RUN = List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m");

    /** Flags for every child JVM. The first two silence the JDK 24+ warnings about Unsafe. */
    private static final List<String> OWN_FLAGS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
            "-XX:-OmitStackTraceInFastThrow",
            // With less inlining, the optimizing compiler takes less CPU time away from the workers.
            "-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=80", "-XX:InlineSmallCode=600", "-XX:LoopOptsCount=5",
            "-Dsun.stdout.encoding=UTF-8", "-Dstdout.encoding=UTF-8",
            // Makes reports suggest "mvn heddle:replay" instead of this JVM's own command line.
            "-Dheddle.replay=" + HeddleMojo.REPLAY + "%s");

    /** The prefix that distinguishes Heddle's messages from the application's output. */
    private static final String OWN_MESSAGE = "heddle: ";
    /** The prefix of the lines that report a long run's progress. */
    private static final String PROGRESS = "progress: ";
    /** The prefix of result lines that are shown as soon as they are known. */
    private static final String RESULT = "result: ";

    /** The exit code after Ctrl-C, and the time that Heddle is then given to report its results. */
    private static final int INTERRUPTED = 130;
    private static final int REPORTING_SECONDS = 5;

    /**
     * The environment that a JVM runs in.
     *
     * @param directory the working directory, to which printed paths are relative
     */
    record Host(Path javaHome, Path directory, Map<String, String> environment) {
        static Host ofMaven(Path directory) {
            return new Host(Path.of(System.getProperty("java.home")), directory, System.getenv());
        }
    }

    /** Runs a command that uses this JVM's terminal. Returns its exit code. */
    int show(List<String> arguments) throws IOException {
        return waitFor(builder(arguments).inheritIO().start());
    }

    private static int waitFor(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for Heddle's JVM", e);
        }
    }

    /** Runs a command with the {@code --json} option. Returns its JSON. */
    ResultJson run(List<String> arguments) throws IOException {
        Path output = Files.createTempFile("heddle-", ".json");
        try {
            Process process = builder(arguments).redirectOutput(output.toFile()).start();
            CompletableFuture<Void> logged = new CompletableFuture<>();
            // Ctrl-C reaches both JVMs. Without this hook, Maven would exit before Heddle reports its failures.
            Runtime.getRuntime().addShutdownHook(
                    new Thread(() -> logged.completeOnTimeout(null, REPORTING_SECONDS, TimeUnit.SECONDS).join()));
            try {
                process.getOutputStream().close();
                List<String> messages = logUntilMessage(process.errorReader().lines().iterator());
                int exit = waitFor(process);
                String text = Files.readString(output);
                if (text.isBlank()) {
                    messages.forEach(log);
                    throw new IOException("Heddle's JVM exited with code " + exit + " and printed nothing to"
                            + " standard output; see the log above");
                }
                ResultJson json = ResultJson.parse(text);
                unreported(messages, json.text("message")).forEach(log);
                if (exit == INTERRUPTED) {
                    log.accept(json.text("message"));
                }
                return json;
            } finally {
                logged.complete(null);
                process.destroy();
            }
        } finally {
            Files.delete(output);
        }
    }

    /** Logs the progress, and the lines before Heddle's first message. Returns the remaining lines. */
    List<String> logUntilMessage(Iterator<String> lines) {
        List<String> others = new ArrayList<>();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.startsWith(RESULT)) {
                log.accept(line.substring(RESULT.length()));
            } else if (line.startsWith(PROGRESS) || others.isEmpty() && !line.startsWith(OWN_MESSAGE)) {
                log.accept(line);
            } else {
                others.add(line);
            }
        }
        return others;
    }

    /** Drops the final error from the lines, since the JSON repeats it. */
    static List<String> unreported(List<String> lines, String error) {
        return error.isEmpty()
                ? lines
                : lines.stream().takeWhile(line -> !line.startsWith(OWN_MESSAGE) || !line.contains(error)).toList();
    }

    private ProcessBuilder builder(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.addAll(OWN_FLAGS);
        Path agent = Files.createTempFile("heddle-agent-", ".jar");
        agent.toFile().deleteOnExit();
        command.add(AgentJar.flag(agent));
        command.addAll(flags);
        command.add("-cp");
        command.add(String.join(File.pathSeparator, classPath.stream().map(Path::toString).toList()));
        command.add("dev.heddle.cli.Main");
        command.addAll(arguments);
        // A file can hold a classpath of any length, and keeps properties with passwords out of the process list.
        Path file = Files.createTempFile("heddle-arguments-", "");
        file.toFile().deleteOnExit();
        Files.write(file, command.stream().map(CommandLine::quoted).toList(), Charset.defaultCharset());
        ProcessBuilder builder =
                new ProcessBuilder(host.javaHome.resolve("bin").resolve("java").toString(), "@" + file);
        builder.environment().clear();
        builder.environment().putAll(host.environment);
        // Heddle's JVM exits if Maven is killed.
        builder.environment().put("HEDDLE_PARENT_PID", Long.toString(ProcessHandle.current().pid()));
        return builder.directory(host.directory.toFile());
    }

    private static String quoted(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
    }
}
