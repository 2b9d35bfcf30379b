package dev.heddle.conformance;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.embedded.Extensions;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A runner for programs under Heddle, with the executions that {@code heddle fuzz --seed 1} would run. */
final class HeddleRunner implements AutoCloseable {
    private static final long SEED = 1;
    /** The maximum number of executions spent searching for a program's remaining outcomes. */
    private static final int MAX_EXECUTIONS = 500;

    private final ActorLibrary library;
    private final String scenario;
    private final ScenarioSource source;
    private final RecordedCounts observed;
    private final int minExecutions;
    private final String remoting;

    /**
     * @param minExecutions the minimum number of executions of each program; 0 for the default
     * @param artery true to run Artery on the simulated TCP, in place of Heddle's transport
     */
    HeddleRunner(ActorLibrary library, int minExecutions, boolean artery) {
        remoting = artery ? "real" : "fast";
        this.library = library;
        this.minExecutions = minExecutions;
        scenario = library.packageName() + ".SimulatedRun";
        source = new ScenarioSource(scenario, TargetClassPath.parseClassPath(library.classPath()), Extensions.ALL);
        observed = new RecordedCounts(library);
    }

    /**
     * Runs a program many times, and expects to see every outcome that was observed without Heddle. Violations,
     * unsupported behavior and Heddle errors count as forbidden outcomes.
     *
     * @param inActor true to start the program from an actor of {@code Scenario.of}, false to start it from the main
     *     method of {@code Scenario.processes}
     */
    Judgement judge(ProgramMethod program, boolean inActor) {
        Judgement judgement = new Judgement(program, new OutcomeCounts(), observed.of(program).outcomes());
        Header header = Header.of(scenario, program.declaration().nodes(), SEED)
                .withTargetOptions(options(program, inActor));
        try {
            SearchOptions options = options(header, program);
            Executions executions = new Executions(judgement, minExecutions(program));
            new Search(() -> source.factory().create(header), options, executions).run(() -> {});
        } catch (RuntimeException e) {
            judgement.counts().add("error: " + (e.getCause() == null ? e : e.getCause()), 1);
        }
        return judgement;
    }

    private SortedMap<String, String> options(ProgramMethod program, boolean inActor) {
        SortedMap<String, String> options = new TreeMap<>(Map.of("program", program.name()));
        options.putAll(inActor ? Map.of("start", "actor") : Map.of("remoting", remoting));
        return options;
    }

    /** Returns the command that finds, minimizes and explains a forbidden outcome of a program. */
    String command(ProgramMethod program, boolean inActor) {
        return "./heddle fuzz " + scenario + " --seed " + SEED + " --classpath '" + library.classPath()
                + "'" + options(program, inActor).entrySet().stream().map(option -> " --target-option " + option)
                        .collect(Collectors.joining())
                + (program.declaration().throwsOnPurpose() ? " --property " + ReportedOutcome.ALLOWED : "");
    }

    /**
     * Returns a small execution count for a pattern program, which either works or fails, and a larger one for a
     * program that makes a claim about all interleavings.
     */
    private int minExecutions(ProgramMethod program) {
        if (minExecutions > 0) {
            return minExecutions;
        }
        if (program.group().equals("patterns")) {
            return 2;
        }
        return program.declaration().nodes() > 1 ? 4 : 8;
    }

    private SearchOptions options(Header untimed, ProgramMethod program) {
        Target target = source.factory().create(untimed);
        Header header = untimed.withTiming(target.preferences().timing());
        Set<String> invariants = new HashSet<>(target.invariants().stream().map(Invariant::id).toList());
        invariants.remove(ReportedOutcome.ALLOWED);
        invariants.add(ReportedOutcome.NONE_YET);
        if (program.declaration().throwsOnPurpose()) {
            invariants.remove("no-uncaught-exception");
        }
        if (program.declaration().racesOnPurpose()) {
            invariants.remove("no-data-race");
        }
        FuzzSettings settings = new FuzzSettings(target.workload(), target.clients(), target.preferences().commands(),
                target.faults(), target.preferences().weights());
        RunOptions run = RunOptions.of(header).withLimits(target.preferences().limits());
        return new SearchOptions(header, invariants, run, settings,
                Long.MAX_VALUE, TimeBudget.UNLIMITED, 1, true);
    }

    @Override
    public void close() {
        source.close();
    }

    /**
     * A queue that counts each execution's outcome and hands out executions until there is a verdict on the program.
     */
    private static final class Executions implements ExecutionQueue {
        private final Judgement judgement;
        private final OutcomeCounts counts;
        private final int least;
        private int started;
        private volatile boolean stopped;

        Executions(Judgement judgement, int least) {
            this.judgement = judgement;
            this.least = least;
            counts = judgement.counts();
        }

        @Override
        public long next() {
            if (counts.total() < started) {
                counts.add("the execution ended before the program finished", 1);
            }
            boolean searching = counts.forbiddenBy(judgement.program()).isEmpty()
                    && !counts.missing(judgement.required()).isEmpty() && started < MAX_EXECUTIONS;
            return !stopped && (started < least || searching) ? started++ : -1;
        }

        @Override
        public void found(FailingExecution failing, boolean last) {
            stopped |= last;
            if (failing.outcome() instanceof Outcome.Violated violated) {
                boolean reported = violated.violation().invariant().equals(ReportedOutcome.NONE_YET);
                counts.add(reported ? violated.violation().detail() : violated.violation().headline(), 1);
            } else {
                counts.add((failing.outcome() instanceof Outcome.Unsupported ? "unsupported: " : "error: ")
                        + failing.kind(),
                        1);
            }
        }

        @Override
        public void stop() {
            stopped = true;
        }
    }
}
