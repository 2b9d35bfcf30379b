package dev.heddle.benchmarks;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A benchmark of the CPU time from the start of a process to its first find, for the bugs in finds/bugs.txt.
 *
 * <p>It watches the process from outside, so that it works for older checkouts too. The process is killed at the find,
 * before it verifies or explains anything.
 */
public final class TimeToFind {
    private static final int SEEDS = 5;
    private static final long POLL_MILLIS = 100;
    /** A class that JUnit loads when the first assertion fails. {@code heddle test} gives no sign of that moment. */
    private static final String FAILED_ASSERTION = "org.junit.jupiter.api.AssertionFailureBuilder ";

    private final Path root;
    private final Path table;

    private record Bug(String half, String name, int capSeconds, List<String> arguments) {
        static Bug parse(String line) {
            List<String> words = List.of(line.split(" +"));
            return new Bug(words.get(0), words.get(1), Integer.parseInt(words.get(2)), words.subList(3, words.size()));
        }

        boolean isTest() {
            return arguments.get(0).equals("test");
        }

        /** Returns a name that is equal for bugs that load the same classes. */
        String program() {
            return arguments.get(1).replaceFirst("#.*", "");
        }
    }

    private record Run(Path checkout, Bug bug, double seconds) {
        boolean isCapped() {
            return seconds >= bug.capSeconds();
        }
    }

    private TimeToFind(Path root) {
        this.root = root;
        table = root.resolve("checks/benchmarks/finds/bugs.txt");
    }

    /** Runs the benchmark. The first argument is this checkout, and the others are the user's. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path root = Path.of(arguments[0]);
        boolean against = arguments.length > 2 && arguments[1].equals("--against");
        List<Path> checkouts = against ? List.of(Path.of(arguments[2]).toAbsolutePath(), root) : List.of(root);
        List<String> selection = List.of(arguments).subList(against ? 3 : 1, arguments.length);
        TimeToFind benchmark = new TimeToFind(root);
        List<Bug> bugs = benchmark.bugs(selection);
        if (selection.size() > 1 || bugs.isEmpty() || !Files.isExecutable(checkouts.get(0).resolve("heddle"))) {
            System.err.println("usage: checks/benchmarks/run --finds [--against CHECKOUT] [tuning|held-out|BUG]");
            System.exit(2);
        }
        benchmark.compare(checkouts, bugs);
    }

    private List<Bug> bugs(List<String> selection) throws IOException {
        return Files.readString(table).replace("\\\n", "").lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Bug::parse)
                .filter(bug -> selection.isEmpty() || selection.contains(bug.half()) || selection.contains(bug.name()))
                .toList();
    }

    private void compare(List<Path> checkouts, List<Bug> bugs) throws IOException, InterruptedException {
        System.out.println("CPU seconds to a find, as geometric means; each * is a run that counts as its cap");
        System.out.printf("%24s%s%n", "", checkouts.size() == 1 ? "  this" : " other        this       ratio");
        List<Run> all = new ArrayList<>();
        for (Bug bug : bugs) {
            if (all.stream().noneMatch(run -> run.bug().program().equals(bug.program()))) {
                fillCaches(checkouts, bug);
            }
            List<Run> runs = new ArrayList<>();
            for (int seed = 1; seed <= SEEDS; seed++) {
                for (Path checkout : checkouts) {
                    Run run = measure(checkout, bug, seed);
                    System.err.printf(Locale.ROOT, "%s, seed %d: %.1f in %s%n", bug.name(), seed, run.seconds(),
                            checkout);
                    runs.add(run);
                }
            }
            printRow(bug.name(), checkouts, runs);
            all.addAll(runs);
        }
        printRow("all", checkouts, all);
    }

    /** Builds the checkouts, and fills their caches of woven classes. */
    private void fillCaches(List<Path> checkouts, Bug bug) throws IOException, InterruptedException {
        for (Path checkout : checkouts) {
            start(checkout, bug, newFolder(), "--seed=0", "--executions=5").waitFor();
        }
    }

    private Run measure(Path checkout, Bug bug, int seed) throws IOException, InterruptedException {
        Path folder = newFolder();
        Process process = start(checkout, bug, folder, "--seed=" + seed, "--executions=1000000");
        try {
            double seconds = 0;
            while (seconds < bug.capSeconds() && !hasFound(bug, folder)) {
                if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    throw new IOException(bug.name() + " ended without a find; see " + folder.resolve("log"));
                }
                seconds = process.info().totalCpuDuration().map(cpu -> cpu.toMillis() / 1e3).orElse(seconds);
            }
            return new Run(checkout, bug, Math.min(seconds, bug.capSeconds()));
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private Path newFolder() throws IOException {
        return Files.createTempDirectory(Files.createDirectories(root.resolve("checks/benchmarks/target/finds")), "");
    }

    private Process start(Path checkout, Bug bug, Path folder, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(checkout.resolve("heddle").toString()));
        command.addAll(bug.arguments());
        command.addAll(List.of(options));
        command.addAll(List.of("--jobs=1", "--out=" + folder));
        ProcessBuilder builder = new ProcessBuilder().directory(table.toFile().getParentFile());
        if (bug.isTest()) {
            Path tests = root.resolve("examples/existing-tests/target");
            command.add("--classpath=" + tests + "/test-classes" + File.pathSeparator + tests + "/lib/*");
            builder.environment().merge("HEDDLE_JAVA_OPTIONS", " -Xlog:class+load", String::concat);
        } else {
            command.add("--no-minimize");
        }
        return builder.command(command).redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private static boolean hasFound(Bug bug, Path folder) throws IOException {
        if (bug.isTest()) {
            return Files.readString(folder.resolve("log"), StandardCharsets.ISO_8859_1).contains(FAILED_ASSERTION);
        }
        try (Stream<Path> runs = Files.list(folder)) {
            return runs.anyMatch(run -> Files.exists(run.resolve("found.schedule")));
        }
    }

    private static void printRow(String name, List<Path> checkouts, List<Run> runs) {
        System.out.printf("%-24s", name);
        List<Double> means = new ArrayList<>();
        for (Path checkout : checkouts) {
            List<Run> own = runs.stream().filter(run -> run.checkout().equals(checkout)).toList();
            double mean = Math.exp(own.stream().mapToDouble(run -> Math.log(run.seconds())).average().orElseThrow());
            int capped = (int) own.stream().filter(Run::isCapped).count();
            System.out.printf(Locale.ROOT, "%6.1f%-6s", mean, "*".repeat(capped));
            means.add(mean);
        }
        System.out.println(means.size() == 1 ? "" : String.format(Locale.ROOT, "%6.2f", means.get(1) / means.get(0)));
    }
}
