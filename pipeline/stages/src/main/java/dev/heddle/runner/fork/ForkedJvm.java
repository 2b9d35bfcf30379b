package dev.heddle.runner.fork;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.jvm.agent.AgentJar;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Interrupts;
import dev.heddle.runner.process.JvmFlags;
import dev.heddle.runner.process.JvmLauncher;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.process.TemporaryDirectories;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A JVM of Heddle's own, started from another JVM. The request and the result travel in files; the child's output is
 * only for the log.
 *
 * @param heddle the jars of Heddle itself
 * @param options the user's JVM options
 */
public record ForkedJvm(Host host, List<Path> heddle, List<String> options) {
    private static final String COMMAND_MAIN = "dev.heddle.cli.Main";
    private static final String REQUEST_MAIN = "dev.heddle.cli.RequestMain";
    /** The time for reading the rest of the output after the child has exited. */
    private static final int READING_SECONDS = 5;

    /**
     * The environment that the JVM runs in.
     *
     * @param directory the working directory, to which the request's paths are relative
     */
    public record Host(Path javaHome, Path directory, Map<String, String> environment) {

        /** Returns the JDK and the variables of this JVM. */
        public static Host in(Path directory) {
            return new Host(Path.of(System.getProperty("java.home")), directory, System.getenv());
        }
    }

    /**
     * Returns a JVM whose reports show a build tool's replay command.
     *
     * @param command the command, with {@code %s} for the schedule
     * @param base the directory against which the command resolves a relative path
     */
    public ForkedJvm replayingWith(String command, Path base) {
        return withOptions(Launch.replayOptions(command, base));
    }

    /** Returns a JVM with those of the settings that apply to a whole JVM. */
    public ForkedJvm withSettings(SettingValues settings) {
        return withOptions(Settings.about(Setting.Topic.JVM).stream().filter(settings::has)
                .map(setting -> "-D" + setting.systemProperty() + "=" + settings.text(setting)).toList());
    }

    private ForkedJvm withOptions(List<String> more) {
        return new ForkedJvm(host, heddle, Stream.concat(options.stream(), more.stream()).toList());
    }

    /**
     * Runs a request. Bad input and a JVM that ends early give an {@linkplain RunResult#isError error result}.
     *
     * @param log receives each line of progress, and the application's output
     * @throws IOException if the JVM cannot be started, or this thread is interrupted
     */
    public RunResult run(RunRequest request, Consumer<String> log) throws IOException {
        try (TemporaryDirectories temporary = new TemporaryDirectories()) {
            Path directory = privateDirectory(temporary);
            Path requestFile = Files.writeString(fileIn(directory, "request.json"), request.json());
            Path resultFile = fileIn(directory, "result.json");
            List<String> program = List.of(REQUEST_MAIN, requestFile.toString(), resultFile.toString());
            int exit = await(withSettings(request.settings()).start(logged(), flags(request), program, directory), log);
            if (Files.exists(resultFile)) {
                return ResultFile.read(resultFile).withCasesRelativeTo(host.directory.toAbsolutePath());
            }
            // A JVM without a result has not passed, whatever its exit code.
            return RunResult.ofError(exit == ExitCode.INTERRUPTED ? Status.INTERRUPTED : Status.INTERNAL_ERROR,
                    "Heddle's JVM exited with code " + exit + " before it had a result; see the log above");
        }
    }

    /** Runs a command line that the user has typed, and returns its exit code. */
    public int runCommand(List<String> arguments, Consumer<String> log) throws IOException {
        try (TemporaryDirectories temporary = new TemporaryDirectories()) {
            return await(startCommand(logged(), arguments, temporary), log);
        }
    }

    /** Like {@link #runCommand}, in the terminal of this JVM. */
    public int runInTerminal(List<String> arguments) throws IOException {
        try (TemporaryDirectories temporary = new TemporaryDirectories()) {
            return exitCode(startCommand(new ProcessBuilder().inheritIO(), arguments, temporary));
        }
    }

    /** Returns a command line with a project's classpath, unless the command takes none. */
    public static List<String> withClassPath(List<String> arguments, List<Path> classPath) {
        if (arguments.isEmpty() || arguments.get(0).equals("merge")) {
            return arguments;
        }
        return Stream.concat(arguments.stream(), classPath.stream().map(entry -> "--classpath=" + entry)).toList();
    }

    private static JvmFlags flags(RunRequest request) {
        SettingValues settings = request.settings();
        if (request.task() instanceof RunTask.Schedules || settings.has(Settings.SCHEDULE)) {
            return JvmFlags.SHORT_RUN;
        }
        long nanos = settings.limit(Settings.TIME);
        if (request.task() instanceof RunTask.Fuzz) {
            return JvmFlags.ofSearch(nanos, new SearchSettings(settings).executions(), request.classPath());
        }
        return JvmFlags.ofTests(nanos, settings.limit(Settings.EXECUTIONS));
    }

    /** Returns a builder for a JVM whose output is logged. Two streams would have two readers, which reorder lines. */
    private static ProcessBuilder logged() {
        return new ProcessBuilder().redirectErrorStream(true);
    }

    private Process startCommand(ProcessBuilder builder, List<String> arguments, TemporaryDirectories temporary)
            throws IOException {
        List<String> program = Stream.concat(Stream.of(COMMAND_MAIN), arguments.stream()).toList();
        return start(builder, JvmFlags.ofCommand(arguments), program, privateDirectory(temporary));
    }

    private Process start(ProcessBuilder builder, JvmFlags flags, List<String> program, Path temporary)
            throws IOException {
        List<String> words = new ArrayList<>(flags.before(options, host.environment));
        words.addAll(List.of("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8"));
        words.add(AgentJar.flag(fileIn(temporary, "agent.jar")));
        words.addAll(options);
        words.add("-cp");
        words.add(heddle.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        words.addAll(program);
        builder.directory(host.directory.toAbsolutePath().toFile());
        builder.environment().clear();
        builder.environment().putAll(host.environment);
        return new JvmLauncher(host.javaHome, fileIn(temporary, "arguments")).start(builder, words);
    }

    /** The files may hold secrets, and after Ctrl-C this JVM may exit before it has closed their directory. */
    private static Path privateDirectory(TemporaryDirectories temporary) throws IOException {
        Path directory = temporary.create("heddle-fork-").toAbsolutePath();
        directory.toFile().deleteOnExit();
        return directory;
    }

    private static Path fileIn(Path directory, String name) {
        Path file = directory.resolve(name);
        file.toFile().deleteOnExit();
        return file;
    }

    /** Logs the output of a JVM, and returns its exit code. */
    private static int await(Process process, Consumer<String> log) throws IOException {
        process.getOutputStream().close();
        // Reading cannot be interrupted, and sbt cancels a task by interrupting its thread.
        CompletableFuture<Void> logged = CompletableFuture.runAsync(
                () -> process.inputReader(StandardCharsets.UTF_8).lines().map(InertText::of).forEach(log),
                reader -> new Thread(reader, "heddle-log").start());
        Runnable awaitLastWords = () -> {
            // Unlike Process.destroy, this leaves the output open.
            process.toHandle().destroy();
            process.onExit().completeOnTimeout(process, Interrupts.GRACE_SECONDS, TimeUnit.SECONDS).join();
            logged.completeOnTimeout(null, READING_SECONDS, TimeUnit.SECONDS).join();
        };
        // Ctrl-C reaches both JVMs. Without this hook, the build would exit before Heddle reports its failures.
        Thread hook = new Thread(awaitLastWords);
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return exitCode(process);
        } finally {
            awaitLastWords.run();
            Interrupts.removeHook(hook);
        }
    }

    private static int exitCode(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for Heddle's JVM", e);
        }
    }
}
