package dev.heddle.benchmarks;

import dev.heddle.benchmarks.ExecutionProbe.Unit;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.watchdog.WallClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A probe that measures the time from process start to the first delivery. */
final class StartProbe {
    /** Printed by the child process after its first delivery. */
    private static final String DELIVERED = "delivered";

    private static final int MAX_STARTS = 7;
    private static final int LIMIT_SECONDS = 120;

    private StartProbe() {}

    /**
     * Returns the median startup time of several processes in milliseconds, excluding one warm-up run.
     *
     * @param nanos the time budget; at least one run is always measured
     */
    static double startMillis(long nanos) throws IOException, InterruptedException {
        List<String> command = command();
        long begin = WallClock.nanos();
        once(command);
        List<Double> millis = new ArrayList<>();
        do {
            millis.add(once(command));
        } while (millis.size() < MAX_STARTS && WallClock.nanos() - begin < nanos * millis.size() / (millis.size() + 1));
        return Rates.median(millis);
    }

    /** Performs one delivery in this process, and prints a line. */
    public static void main(String[] args) {
        try (ExecutionProbe probe = new ExecutionProbe(
                Throughput.raft(), RunOptions.on(NetworkKind.FIFO).withMaxDeliveries(1), Unit.DELIVERIES)) {
            probe.one();
            System.out.println(DELIVERED);
        }
        System.exit(0);
    }

    /** Returns the command that starts this class in a JVM with the same flags. */
    private static List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), StartProbe.class.getName()));
        return command;
    }

    private static double once(List<String> command) throws IOException, InterruptedException {
        long start = WallClock.nanos();
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader out = process.inputReader()) {
            String line = out.readLine();
            long end = WallClock.nanos();
            if (!DELIVERED.equals(line)) {
                throw new IOException("a process started by '" + String.join(" ", command) + "' printed: " + line);
            }
            process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            return (end - start) / 1e6;
        } finally {
            process.destroyForcibly();
        }
    }
}
