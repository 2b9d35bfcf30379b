package dev.heddle.benchmarks;

import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Durations;
import dev.heddle.report.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A benchmark of deliveries, executions and replays per second, compared to Akka without Heddle. Started by
 * {@code checks/benchmarks/run}.
 */
public final class Benchmarks {
    private static final String USAGE = "usage: checks/benchmarks/run [--json] [--time DURATION]";
    private static final String ONE_JOB = "one worker";
    private static final String TWO_JOBS = "two workers";

    private final Rates rates = new Rates();
    private final Json result = new Json();
    private final List<String> lines = new ArrayList<>();

    private Benchmarks() {}

    /** Measures for the given time and prints the results, as text or as one JSON object. */
    public static void main(String[] args) throws IOException, InterruptedException {
        boolean json = false;
        String time = "35s";
        for (int i = 0; i < args.length; i++) {
            if (args[i].equals("--json")) {
                json = true;
            } else if (args[i].equals("--time") && i + 1 < args.length) {
                time = args[++i];
            } else {
                fail(USAGE);
            }
        }
        long nanos = Durations.nanos(time).orElse(0);
        if (nanos == 0) {
            fail("invalid duration '" + time + "': " + Durations.FORM);
        }
        Benchmarks benchmarks = new Benchmarks();
        benchmarks.measureAll(nanos);
        System.out.println(json ? benchmarks.result : String.join("\n", benchmarks.lines));
        System.exit(0);
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(2);
    }

    private void measureAll(long nanos) throws IOException, InterruptedException {
        long end = WallClock.nanos() + nanos;
        double startMillis = StartProbe.startMillis(nanos / 6);
        List<Throughput> figures = List.of(Throughput.values());
        figures.forEach(figure -> rates.add(figure.key, figure.probe()));
        rates.add(ONE_JOB, new SearchProbe(1));
        rates.add(TWO_JOBS, new SearchProbe(2));
        rates.measureUntil(end);
        figures.forEach(figure -> addRate(figure.key, figure.unit));
        double overBaseline = rates.ratio(Throughput.CONTROLLED.key, Throughput.BASELINE.key);
        double scaling = rates.ratio(TWO_JOBS, ONE_JOB);
        addLine(100 * overBaseline, "% of the throughput of Akka without Heddle");
        addLine(100 * scaling, "% of one worker's deliveries with two workers");
        addLine(startMillis, "ms from the start of a process to its first delivery");
        result.put("jobsScaling", Json.rounded(scaling))
                .put("startMillis", Math.round(startMillis))
                .put("controlledOverPlain", Json.rounded(overBaseline))
                .put("cores", Runtime.getRuntime().availableProcessors())
                .put("jdk", Runtime.version().toString());
    }

    private void addRate(String key, String unit) {
        result.put(key, Math.round(rates.of(key)));
        addLine(rates.of(key), unit);
    }

    private void addLine(double value, String unit) {
        lines.add(String.format(Locale.ROOT, "%,12.0f  %s", value, unit));
    }
}
