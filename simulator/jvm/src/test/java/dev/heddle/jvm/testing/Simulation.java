package dev.heddle.jvm.testing;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.strategy.Profile;
import dev.heddle.harness.search.strategy.RoundInterleaving;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A target without actors: each node is a process that runs the same program.
 *
 * <p>The result of an execution is its <i>transcript</i>: a line for each {@linkplain #note note} of the program, and
 * for each exception, deadlock or refusal.
 */
public final class Simulation implements Target {
    private static final String END = "at 600s end";

    private final Program main;
    private final List<String> nodes;
    private final List<String> events = new ArrayList<>();
    private boolean preempts;
    private int execution;
    private boolean traces;
    private boolean explains;

    /** The code of a thread. */
    @FunctionalInterface
    public interface Program {
        void run() throws Exception;
    }

    /** Creates a simulation of one node. */
    public Simulation(Program main) {
        this(1, main);
    }

    public Simulation(int nodes, Program main) {
        this.main = main;
        this.nodes = IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    }

    /** Adds lines of a schedule, such as {@code at 1s crash n1}. */
    public Simulation with(String... lines) {
        events.addAll(List.of(lines));
        return this;
    }

    /** Preempts the program at random places, as a search does. */
    public Simulation withPreemptions() {
        return withPreemptions(0);
    }

    /** Preempts the program as often as the execution with the given number would. */
    public Simulation withPreemptions(int number) {
        preempts = true;
        execution = number;
        return this;
    }

    /** Adds each step to the transcript, with its exact time. */
    public Simulation withSteps() {
        traces = true;
        return this;
    }

    /** Adds the notes for explanations to the transcript, except for expectations that are met. */
    public Simulation withStepNotes() {
        explains = true;
        return this;
    }

    /** Returns the transcript of a program on one node, which must be the same for several seeds. */
    public static String transcript(Program main) {
        return new Simulation(main).transcript();
    }

    /** Returns the transcript, which must be the same for several seeds. */
    public String transcript() {
        Set<String> transcripts = distinctTranscripts(3);
        assertEquals(1, transcripts.size(), transcripts::toString);
        return transcripts.iterator().next();
    }

    /** Returns the different transcripts of the seeds from 1 to {@code seeds}. */
    public Set<String> distinctTranscripts(int seeds) {
        return new TreeSet<>(transcripts(LongStream.rangeClosed(1, seeds).toArray()));
    }

    /** Runs one execution for each seed, in the same simulated JVM. */
    public List<String> transcripts(long... seeds) {
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED).withMaxDeliveries(100_000);
        try (Coordinator coordinator = new Coordinator(this, List.of(), options)) {
            return LongStream.of(seeds).mapToObj(seed -> run(coordinator, seed)).toList();
        }
    }

    private String run(Coordinator coordinator, long seed) {
        Strategy replay = ScheduleReplay.strict(
                Stream.concat(events.stream(), Stream.of(END)).map(Faults.VOCABULARY::parse).toList());
        Transcript transcript = new Transcript(traces, explains);
        Outcome outcome =
                coordinator.run(seed, preempts ? preempting(replay, new Rng(seed)) : replay, transcript);
        if (outcome instanceof Outcome.Unsupported rejected) {
            transcript.lines.add("refused: " + rejected.uncontrolled().what());
        }
        return String.join("\n", transcript.lines);
    }

    /** Adds a line to the transcript. */
    public static void note(Object text) {
        SimulatedThread thread = SimulatedThread.current();
        SimulatedProcess.of(thread).jvm().port().log().addFrom(thread.owner(), Transcript.NOTE, String.valueOf(text));
    }

    /** Adds a line to the transcript that ends with the simulated time, in whole seconds. */
    public static void noteTime(Object text) {
        long nanos = SimulatedProcess.current().jvm().port().nowNanos() - World.EPOCH_NANOS;
        note(text + " at " + NANOSECONDS.toSeconds(nanos) + "s");
    }

    /** Starts a thread. */
    public static Thread start(String name, Program code) {
        Thread thread = new Thread(unchecked(code), name);
        thread.start();
        return thread;
    }

    /** Returns a task that passes on checked exceptions as they are. */
    public static Runnable unchecked(Program code) {
        return () -> Simulation.<RuntimeException>runUnchecked(code);
    }

    @SuppressWarnings("unchecked")
    private static <E extends Exception> void runUnchecked(Program code) throws E {
        try {
            code.run();
        } catch (Exception e) {
            throw (E) e;
        }
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }

    @Override
    public List<Invariant> invariants() {
        return List.of();
    }

    @Override
    public TargetSystem open(World world) {
        return new Processes(world, unchecked(main), main.getClass().getClassLoader());
    }

    private Strategy preempting(Strategy strategy, Rng rng) {
        return world -> {
            if (world.deliveries() == 0) {
                world.preemptions().search(new RoundInterleaving(world, Profile.draw(execution, rng), rng));
            }
            return strategy.choose(world);
        };
    }
}
