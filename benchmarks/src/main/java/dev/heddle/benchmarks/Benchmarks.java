package dev.heddle.benchmarks;

import dev.heddle.benchmarks.ExecutionProbe.Unit;
import dev.heddle.cli.targets.Catalog;
import dev.heddle.examples.raft.RaftScenario;
import dev.heddle.harness.fuzz.Durations;
import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.report.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * A benchmark of deliveries, executions and replays per second, with plain Akka as the baseline. Started by
 * {@code benchmarks/run}.
 */
public final class Benchmarks {
    private static final String USAGE = "usage: benchmarks/run [--json] [--time DURATION] [--only FIGURE]";
    private static final int NODES = 4;
    /** The number of deliveries per ring execution, large enough to make the startup cost negligible. */
    private static final int RING_DELIVERIES = 10_000;
    private static final int EXECUTION_DELIVERIES = 200;
    private static final int REPLAY_DELIVERIES = 25;

    private static final String PLAIN = "plainAkkaInlineDeliveriesPerSecond";
    private static final String CONTROLLED = "controlledDeliveriesPerSecond";
    private static final String ON_RAFT = "raftDeliveriesPerSecond";
    private static final String SIMULATED = "simulatedEventsPerSecond";
    private static final String EXECUTIONS = "executionsPerSecond";
    private static final String REPLAYS = "replaysPerSecond";
    private static final List<String> FIGURES = List.of(PLAIN, CONTROLLED, ON_RAFT, SIMULATED, EXECUTIONS, REPLAYS);
    private static final String ONE_JOB = "one worker";
    private static final String TWO_JOBS = "two workers";

    private Benchmarks() {}

    /** Measures for the given time and prints the results, as text or as one JSON object. */
    public static void main(String[] args) throws IOException {
        boolean json = false;
        String time = "35s";
        String only = null;
        for (int i = 0; i < args.length; i++) {
            if (args[i].equals("--json")) {
                json = true;
            } else if (args[i].equals("--time") && i + 1 < args.length) {
                time = args[++i];
            } else if (args[i].equals("--only") && i + 1 < args.length) {
                only = args[++i];
            } else {
                fail(USAGE);
            }
        }
        long nanos = Durations.nanos(time).orElse(0);
        if (nanos == 0) {
            fail("invalid duration '" + time + "': " + Durations.FORM);
        }
        if (only != null && !FIGURES.contains(only)) {
            fail("unknown figure '" + only + "' (known figures: " + String.join(", ", FIGURES) + ")");
        }
        System.out.println(only == null ? measureAll(nanos, json) : measureOne(only, nanos, json));
        System.exit(0);
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(2);
    }

    private static String measureAll(long nanos, boolean json) throws IOException {
        long end = WallClock.nanos() + nanos;
        double startMillis = StartProbe.startMillis(nanos / 6);
        Rates rates = new Rates();
        FIGURES.forEach(figure -> rates.add(figure, probe(figure)));
        rates.add(ONE_JOB, new CampaignProbe("raft", Benchmarks::raft, 1));
        rates.add(TWO_JOBS, new CampaignProbe("raft", Benchmarks::raft, 2));
        rates.measureUntil(end);
        return json ? json(rates, startMillis).toString() : text(rates, startMillis);
    }

    /** Measures one figure. As in a campaign, the JIT compiler then sees only one target and one timing model. */
    private static String measureOne(String figure, long nanos, boolean json) {
        Rates rates = new Rates();
        rates.add(figure, probe(figure));
        rates.measureUntil(WallClock.nanos() + nanos);
        return json ? new Json().put(figure, Math.round(rates.of(figure))).toString() : line(rates.of(figure), figure);
    }

    private static Probe probe(String figure) {
        RunOptions options = RunOptions.on(NetworkKind.FIFO);
        return switch (figure) {
            case PLAIN -> new PlainRing(NODES);
            case CONTROLLED -> new ExecutionProbe(
                    target(RingScenario.class), options.withMaxDeliveries(RING_DELIVERIES), Unit.DELIVERIES);
            case ON_RAFT -> new ExecutionProbe(raft(), options, Unit.DELIVERIES);
            case SIMULATED -> new ExecutionProbe(raft(), options.withTiming(Timing.SIMULATED), Unit.EVENTS);
            case EXECUTIONS -> new ExecutionProbe(
                    raft(), options.withMaxDeliveries(EXECUTION_DELIVERIES), Unit.EXECUTIONS);
            case REPLAYS -> new ReplayProbe("raft", raft(), REPLAY_DELIVERIES);
            default -> throw new IllegalArgumentException("unknown figure " + figure);
        };
    }

    static Target raft() {
        return target(RaftScenario.class);
    }

    private static Target target(Class<?> scenario) {
        return Catalog.scenario(scenario).create(NODES, NetworkKind.FIFO, List.of(), new TreeMap<>());
    }

    private static Json json(Rates rates, double startMillis) {
        Json json = new Json();
        for (String name : FIGURES) {
            json.put(name, Math.round(rates.of(name)));
        }
        return json.put("jobsScaling", Json.rounded(rates.ratio(TWO_JOBS, ONE_JOB)))
                .put("startMillis", Math.round(startMillis))
                .put("controlledOverPlain", Json.rounded(rates.ratio(CONTROLLED, PLAIN)))
                .put("cores", Runtime.getRuntime().availableProcessors())
                .put("jdk", Runtime.version().toString());
    }

    private static String text(Rates rates, double startMillis) {
        return String.join("\n",
                line(rates.of(PLAIN), "deliveries/s, plain Akka on one thread (trivial actor)"),
                line(rates.of(CONTROLLED), "deliveries/s under control (trivial actor)"),
                line(rates.of(ON_RAFT), "deliveries/s on the Raft, all invariants after each"),
                line(rates.of(SIMULATED), "events/s on the Raft in simulated time, all invariants after each"),
                line(rates.of(EXECUTIONS), "executions/s of " + EXECUTION_DELIVERIES + " deliveries on the Raft"),
                line(rates.of(REPLAYS), "replays/s of " + REPLAY_DELIVERIES + " deliveries on the Raft"),
                line(100 * rates.ratio(CONTROLLED, PLAIN), "% of plain Akka's speed under control"),
                line(100 * rates.ratio(TWO_JOBS, ONE_JOB), "% of one worker's deliveries with two workers"),
                line(startMillis, "ms from the start of a process to its first delivery"));
    }

    private static String line(double value, String unit) {
        return String.format(Locale.ROOT, "%,12.0f  %s", value, unit);
    }
}
