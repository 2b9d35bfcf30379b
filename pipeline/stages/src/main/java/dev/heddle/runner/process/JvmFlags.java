package dev.heddle.runner.process;

import dev.heddle.harness.support.text.Durations;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The flags of every JVM that runs Heddle. The launcher script asks {@link #main} for them, so this class must load
 * quickly.
 *
 * <p>The compiler is chosen in advance. A JVM that may still optimize a method runs it with profiling, at half the
 * speed, so higher thresholds make both short and long runs slow.
 */
public enum JvmFlags {
    /** For a run that ends before the optimizing compiler pays off. */
    SHORT_RUN("-XX:TieredStopAtLevel=1"),
    /** For any other run. With less inlining, the optimizing compiler takes less time away from the workers. */
    LONG_RUN("-XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 -XX:LoopOptsCount=5");

    private static final List<String> COMMON = List.of(
            // Without these, the JVM warns about Unsafe and about agents.
            "--sun-misc-unsafe-memory-access=allow", "-XX:+EnableDynamicAgentLoading",
            // Failure signatures need stack traces.
            "-XX:-OmitStackTraceInFastThrow",
            // The JVM's log would go to standard output.
            "-Xlog:disable",
            "-XX:MetaspaceSize=256m", "-XX:ReservedCodeCacheSize=240m",
            // A service loads tens of thousands of classes, and the symbol table grows only when lookups are slow.
            "-XX:+UnlockExperimentalVMOptions", "-XX:SymbolTableSize=524288",
            // The quick compiler takes a quarter of the startup time. With less inlining, it needs 40% less.
            "-XX:C1MaxInlineSize=20");

    /** Matches a choice of garbage collector, and a file of options, which may contain one. */
    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use\\w+GC\\b|-XX:(Flags|VMOptionsFile)=|(^|\\s)@");
    private static final Pattern SEVERAL_PROCESSES = Pattern.compile("(nodes|processes)\\(\\s*([2-9]|\\d\\d)");

    private static final long UNLIMITED = Long.MAX_VALUE;
    /** The time that a search without limits takes at least. */
    private static final long DEFAULT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The kinds of program, each with the size of a search at which the optimizing compiler breaks even. */
    private enum Program {
        /** The nodes of a cluster run the same few protocols all the time, whatever else they use. */
        CLUSTER("(akka|pekko)-remote[-_]", 35, 150),
        /** The work of a service, like that of a test suite, is spread over so much code that optimizing takes long. */
        SERVICE("((akka|pekko)-http|play-server|kafka-clients|postgresql)[-_]", 600, 1_000),
        /** Plain actors, or processes with a library such as a Raft. */
        OTHER("", 20, 1_000);

        private final Pattern library;
        private final long nanos;
        private final long executions;

        Program(String library, long seconds, long executions) {
            this.library = Pattern.compile(library);
            nanos = TimeUnit.SECONDS.toNanos(seconds);
            this.executions = executions;
        }

        /** Returns the first kind whose library is among some names of jars. */
        static Program with(String jars) {
            for (Program program : values()) {
                if (program.library.matcher(jars).find()) {
                    return program;
                }
            }
            return OTHER;
        }

        /** Applies the only rule: a search gets the optimizing compiler if its limits reach the break-even point. */
        JvmFlags flagsFor(long maxNanos, long maxExecutions) {
            boolean hasDefaultBudget = maxNanos == UNLIMITED && maxExecutions == UNLIMITED;
            long expectedNanos = hasDefaultBudget ? DEFAULT_NANOS : maxNanos;
            return expectedNanos <= nanos || maxExecutions <= executions ? SHORT_RUN : LONG_RUN;
        }
    }

    private final String compiler;

    JvmFlags(String compiler) {
        this.compiler = compiler;
    }

    /** Returns the flags for a scenario's search. A limit is {@link Long#MAX_VALUE} if there is none. */
    public static JvmFlags ofSearch(long nanos, long executions, List<Path> classPath) {
        return Program.with(classPath.toString()).flagsFor(nanos, executions);
    }

    /** Returns the flags for existing tests. A limit is {@link Long#MAX_VALUE} if there is none. */
    public static JvmFlags ofTests(long nanos, long executions) {
        return Program.SERVICE.flagsFor(nanos, executions);
    }

    /** Returns the flags for a command line. It ignores invalid arguments, which the command itself reports. */
    public static JvmFlags ofCommand(List<String> arguments) {
        String count = value(arguments, "--executions");
        long executions = count.matches("[0-9]{1,18}") ? Long.parseLong(count) : UNLIMITED;
        long nanos = Durations.nanos(value(arguments, "--time")).orElse(UNLIMITED);
        return switch (arguments.isEmpty() ? "" : arguments.get(0)) {
            case "fuzz" -> expectsFailure(arguments) ? SHORT_RUN : programOf(arguments).flagsFor(nanos, executions);
            case "test" -> ofTests(nanos, value(arguments, "--schedule").isEmpty() ? executions : 0);
            case "minimize", "audit" -> programOf(arguments) == Program.OTHER ? LONG_RUN : SHORT_RUN;
            default -> SHORT_RUN;
        };
    }

    /** Returns true for a search that ends when it finds a seeded bug, which is long before its budget does. */
    private static boolean expectsFailure(List<String> arguments) {
        return !value(arguments, "--bug").isEmpty() && !arguments.contains("--keep-going");
    }

    /** Returns the value of an option, or an empty string. Repeated values are joined as in a classpath. */
    private static String value(List<String> arguments, String option) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String[] parts = arguments.get(i).split("=", 2);
            if (parts[0].equals(option) && parts.length == 2) {
                values.add(parts[1]);
            } else if (parts[0].equals(option) && i + 1 < arguments.size()) {
                values.add(arguments.get(i + 1));
            }
        }
        return String.join(File.pathSeparator, values);
    }

    private static Program programOf(List<String> arguments) {
        if (arguments.contains("cluster")) {
            return Program.CLUSTER;
        }
        List<String> names = new ArrayList<>();
        for (String entry : value(arguments, "--classpath").split(File.pathSeparator)) {
            names.add(entry.endsWith("/*") ? Arrays.toString(new File(entry).getParentFile().list()) : entry);
        }
        for (String argument : arguments) {
            if (argument.contains("src/heddle/")) {
                return hasSeveralProcesses(Path.of(argument)) ? Program.CLUSTER : Program.SERVICE;
            }
        }
        return Program.with(names.toString());
    }

    /** Reads a scenario that {@code init} has written. Its classpath is not known before the build has run. */
    private static boolean hasSeveralProcesses(Path scenario) {
        try {
            return SEVERAL_PROCESSES.matcher(Files.readString(scenario)).find();
        } catch (IOException reportedByCommand) {
            return false;
        }
    }

    /** Returns only the flags that choose the compiler, for a child of a JVM that has the others. */
    public List<String> compiler() {
        return List.of(compiler.split(" "));
    }

    /**
     * Returns all flags. The user's options must follow them, so that those take precedence.
     *
     * @param environment the variables of the new JVM, which may hold more options
     */
    public List<String> before(List<String> userOptions, Map<String, ?> environment) {
        List<String> given = new ArrayList<>(userOptions);
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            given.add(String.valueOf(environment.get(variable)));
        }
        List<String> flags = new ArrayList<>(COMMON);
        // The JVMs of other systems reject this flag.
        if (System.getProperty("os.name").equals("Linux")) {
            flags.add("-XX:+UseTransparentHugePages");
        }
        flags.addAll(compiler());
        // A JVM with two collectors does not start.
        if (!COLLECTOR.matcher(String.join(" ", given)).find()) {
            flags.add("-XX:+UseParallelGC");
        }
        return flags;
    }

    /** Prints the flags for a command line. The launcher puts all the user's options in HEDDLE_JAVA_OPTIONS. */
    public static void main(String[] arguments) {
        List<String> userOptions = List.of(System.getenv().getOrDefault("HEDDLE_JAVA_OPTIONS", ""));
        System.out.println(String.join(" ", ofCommand(List.of(arguments)).before(userOptions, Map.of())));
    }
}
