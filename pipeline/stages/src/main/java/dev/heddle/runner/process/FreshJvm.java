package dev.heddle.runner.process;

import dev.heddle.harness.support.secret.SecretOptions;
import dev.heddle.jvm.agent.AgentJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs this program in child JVMs with the same binary, flags and classpath. */
public class FreshJvm {
    /** A child's progress lines, which are not part of its result. */
    private static final Pattern PROGRESS = Pattern.compile("(?m)^" + Launch.PROGRESS + ".*\\R");
    /** The time limit for a child JVM. */
    private static final long LIMIT_MINUTES = 30;
    /** Flags that are not passed on, as only one process can use a debugger's port or write a class archive. */
    private static final List<String> OWN =
            List.of("-agentlib:jdwp", "-Xrunjdwp", "-Xdebug", "-XX:ArchiveClassesAtExit",
                    "-XX:+AutoCreateSharedArchive");

    // System properties are read before any application code runs, because that code may change them.

    /** The command that the user types instead of {@code java -jar heddle.jar}, or null; set by the script. */
    static final @Nullable String SCRIPT = System.getProperty("heddle.command");

    static final String CLASS_PATH = System.getProperty("java.class.path");
    /** The main class or the jar, followed by the arguments. */
    private static final String JAVA_COMMAND = System.getProperty("sun.java.command", "");
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    private final String mainClass;
    private final String classPath;
    private final TemporaryDirectories directories = new TemporaryDirectories();
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private volatile boolean abandoned;

    /** The exit code of a process, and its standard output and error as text. */
    public record Result(int exit, String out, String err) {
        /** Returns everything that the process printed. */
        public String text() {
            return (out + err).strip();
        }
    }

    public FreshJvm(String mainClass) {
        this(mainClass, CLASS_PATH);
    }

    /** Creates JVMs with a different classpath from this JVM's. */
    public FreshJvm(String mainClass, String classPath) {
        this.mainClass = mainClass;
        this.classPath = classPath;
    }

    /** Runs the program and waits for it to exit. */
    public Result run(List<String> moreFlags, List<String> arguments) throws IOException {
        Path directory = directories.create("heddle-jvm-");
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        try {
            List<String> flags = new ArrayList<>(moreFlags);
            if (!startsLikeThisJvm()) {
                flags.add(AgentJar.flag(directory.resolve("agent.jar")));
            }
            ProcessBuilder builder = new ProcessBuilder().redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().putAll(SecretOptions.GIVEN.environment());
            JvmLauncher launcher = new JvmLauncher(JAVA_HOME, directory.resolve("arguments"));
            Process process = launcher.start(builder, command(flags, arguments));
            running.add(process);
            try {
                if (abandoned) {
                    throw new IOException("the run was stopped");
                }
                process.getOutputStream().close();
                return new Result(exit(process), read(out), PROGRESS.matcher(read(err)).replaceAll(""));
            } finally {
                process.destroyForcibly();
                running.remove(process);
            }
        } finally {
            directories.delete(directory);
        }
    }

    /** Returns the temporary directories, which {@link #abandonAll} deletes. */
    public TemporaryDirectories directories() {
        return directories;
    }

    /** Kills all running child JVMs. Any thread may call this. */
    public void killAll() {
        running.forEach(Process::destroyForcibly);
    }

    /** Kills all running child JVMs and deletes their files, before this process halts. */
    public void abandonAll() {
        abandoned = true;
        killAll();
        directories.close();
    }

    /** Returns the flags of this JVM that a child can have too. */
    public static List<String> inheritedFlags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> OWN.stream().noneMatch(flag::startsWith)).toList();
    }

    /** Returns the arguments of {@code java} for a JVM with the same flags and classpath as this one. */
    List<String> command(List<String> moreFlags, List<String> arguments) {
        List<String> command = new ArrayList<>(inheritedFlags());
        command.addAll(moreFlags);
        command.addAll(startsLikeThisJvm() ? List.of("-jar", classPath) : List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns true if this JVM was started with {@code -jar}, and the child runs the main class of that jar. The child
     * must then start in the same way, because the launch mode determines the identity hashes of some JDK classes.
     */
    private boolean startsLikeThisJvm() {
        if (!classPath.equals(CLASS_PATH) || !(JAVA_COMMAND + " ").startsWith(classPath + " ")) {
            return false;
        }
        try (JarFile jar = new JarFile(classPath)) {
            return mainClass.equals(jar.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + classPath, e);
        }
    }

    private static int exit(Process process) throws IOException {
        try {
            if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
                throw new IOException("the forked JVM did not finish within " + LIMIT_MINUTES + " minutes");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the forked JVM", e);
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), Charset.defaultCharset());
    }
}
