package dev.heddle.harness.search.strategy;

import dev.heddle.harness.search.interleaving.Turn;
import dev.heddle.harness.search.interleaving.Turn.Algorithm;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * The parameters of random executions. The components are drawn for each execution or round, which leaves out some
 * heuristics and varies the others over orders of magnitude (swarm testing; Groce et al., ISSTA 2012). A rate of 0
 * disables its heuristic. The evidence for each heuristic is in docs/internals/search.md.
 *
 * @param number the 0-based number of the execution plus that of the round
 * @param size the maximum number of commands, and of preemptions and delays; it doubles with each execution
 * @param turn the algorithm that orders a test's threads
 * @param stallRate the probability that a test's step is stalled
 * @param preemptionRate the share of a round's preemptions that one source location may get; in a test, the
 *     probability that a wait ends spuriously if that is enabled
 * @param timerRate the probability that commands and faults wait for an application timer
 * @param callRate the probability of a fault during a call to a service
 * @param packetRate the probability of an impairment at a packet
 * @param nemesisFaults the most serious faults of the {@link Nemesis}; 0 to time them independently
 */
public record Profile(long number, int size, Turn turn, double stallRate, double preemptionRate, double timerRate,
        double callRate, double packetRate, int nemesisFaults) {

    /** The probabilities of all biased coin flips. */
    static final double RARELY = 0.3;
    static final double OFTEN = 0.6;
    static final double MOSTLY = 0.8;

    /** The range of all rates, and the factor by which a hit lowers a rate so that the system still makes progress. */
    static final LogUniform RATE = new LogUniform(0.03, 0.6);
    static final double DECAY = 0.6;

    /** The size of the first execution and of the largest, and the most commands in a round. */
    static final int MIN_SIZE = 16;
    static final int MAX_SIZE = 2048;
    static final int MAX_COMMANDS = 100;

    /** The most perturbations that are expected to combine in one bug (Lu et al., ASPLOS 2008). */
    static final int MAX_DEPTH = 4;

    /** The algorithms of consecutive executions. */
    private static final List<Algorithm> PORTFOLIO = List.of(Algorithm.POS, Algorithm.TSVD, Algorithm.PCT,
            Algorithm.POS, Algorithm.TSVD, Algorithm.SURW);
    private static final int TRAP_GROUPS = 8;
    private static final int SHALLOW_TURNS = 8;

    /** The total delay that a program must tolerate, and the fraction of undisturbed time that is credited back. */
    static final long DELAY_BUDGET_NANOS = 60_000_000;
    static final double DELAY_REFILL = 0.1;

    /** One in this many executions of a multi-JVM spec interleaves threads instead of stalling JVMs. */
    private static final int INTERLEAVING_PERIOD = 5;

    /** The most preemptions in a round. */
    static final int MAX_PREEMPTIONS = 100;

    /** The factor for rates at routine points: library steps, timers, and memory that no other thread has used. */
    static final double ROUTINE = 0.15;

    /** The distance between a perturbation and the event that it is aimed at. */
    static final LogUniform INSTANT_NANOS = new LogUniform(1e4, SimulatedTime.STALL_NANOS);

    /** The distance between related commands and faults. */
    static final LogUniform MOMENT_NANOS = new LogUniform(2e6, 1e10);

    /** The time between two faults on open connections, and before a rollout. */
    static final LogUniform PERIOD_NANOS = new LogUniform(2e9, 6e10);

    /** The longest gap between independent perturbations, as a multiple of the reaction time. */
    static final LogUniform GAP_REACTIONS = new LogUniform(0.25, 4);

    /** The quiet time after the last change of a nemesis, as a multiple of the reaction time. */
    static final int AFTERMATH_REACTIONS = 2;
    /** The number of faults of a nemesis, if time allows. */
    private static final LogUniform NEMESIS_FAULTS = new LogUniform(2, 40);

    /** The distance between rounds that have only one kind of fault. */
    static final int FOCUS_PERIOD = 3;

    /** The distance between rounds that anticipate a first use, and the first of them, which has no focus. */
    private static final int ANTICIPATION_PERIOD = 3 * FOCUS_PERIOD;
    private static final int FIRST_ANTICIPATION = 4;

    /**
     * The distance between rounds that may have an {@link Overtime}, and the first of them. The distance is prime, so
     * that these rounds meet all other turns.
     */
    private static final int OVERTIME_PERIOD = 17;
    private static final int FIRST_OVERTIME = 8;

    /** The most steps of a round with overtime, as a multiple of a full round's, and the least such limit. */
    static final int OVERTIME_FACTOR = 10;
    static final long MIN_OVERTIME_STEPS = 2_000;

    /** The range of the slowest timer's turns in an overtime, and the longest period that it waits for. */
    static final int MIN_OVERTIME_TURNS = 2;
    static final int MAX_OVERTIME_TURNS = 8;
    static final long MAX_OVERTIME_PERIOD_NANOS = Duration.ofHours(2).toNanos();

    /** The most perturbations around one timer or fault, and the most steps between two in quick succession. */
    static final int MAX_BURST = 5;

    /** The shortest timer that is aimed at. Perturbations hit shorter ones often enough by chance. */
    static final long MIN_TIMER_NANOS = 100_000_000;

    /** The number of messages from servers that are attributed to each command. */
    static final int MESSAGES_PER_COMMAND = 16;

    /** The attempts, for each candidate, to draw a fault that hits the right side: the servers or the application. */
    static final int DRAWS_PER_ACTION = 8;

    /** The profile of full size without any heuristic. */
    static final Profile PLAIN =
            new Profile(FIRST_ANTICIPATION, MAX_SIZE, new Turn(Algorithm.POS, 0, 1, 1), 0, 0, 0, 0, 0, 0);

    /** The profile that only preempts threads. */
    public static final Profile PREEMPTING =
            new Profile(0, MAX_SIZE, PLAIN.turn, 0, RARELY, 0, 0, 0, 0);

    /** Draws the profile for the execution with the given 0-based number. */
    public static Profile draw(long number, Rng rng) {
        int size = (int) Math.min(MAX_SIZE, (long) MIN_SIZE << Math.min(number, Integer.SIZE));
        double stallRate = rate(RARELY, rng);
        double preemptionRate = rate(OFTEN, rng);
        double timerRate = rate(RARELY, rng);
        double callRate = rate(OFTEN, rng);
        double packetRate = RATE.next(rng);
        int nemesisFaults = rng.chance(MOSTLY) ? (int) NEMESIS_FAULTS.next(rng) : 0;
        return new Profile(number, size, turn(number), stallRate, preemptionRate, timerRate, callRate, packetRate,
                nemesisFaults);
    }

    /** Returns the turn at the given 0-based position in the portfolio's cycle. */
    static Turn turn(long number) {
        int slot = (int) (number % PORTFOLIO.size());
        Algorithm algorithm = PORTFOLIO.get(slot);
        long turn = number / PORTFOLIO.size() * Collections.frequency(PORTFOLIO, algorithm)
                + Collections.frequency(PORTFOLIO.subList(0, slot), algorithm);
        return new Turn(algorithm, turn, MAX_DEPTH, TRAP_GROUPS);
    }

    private static double rate(double share, Rng rng) {
        return rng.chance(share) ? RATE.next(rng) : 0;
    }

    /** Draws a signed distance from an event. Most are negative, because a command takes time to arrive. */
    static long offsetNanos(LogUniform distances, Rng rng) {
        long distance = (long) distances.next(rng);
        return distance * (rng.chance(MOSTLY) ? -1 : 1);
    }

    /**
     * Returns true to switch threads also where no choice point is known: inside the JDK, and at memory that seemed
     * private. Only POS can do so. It waits for some turns, because such schedules are longer and less portable.
     */
    boolean goesBeyondKnownPoints() {
        return turn.algorithm() == Algorithm.POS && turn.number() >= SHALLOW_TURNS;
    }

    /** Returns true to preempt libraries if the system under test is one. */
    boolean preemptsDrivenLibrary() {
        return number % 2 == 0;
    }

    /** Returns true if a test with several JVMs runs under a {@link MachineLoad}. */
    boolean loadsMachine() {
        return number % INTERLEAVING_PERIOD != 0;
    }

    /** Returns true if the round has only one kind of fault. */
    boolean focusesOnOneFault() {
        return number % FOCUS_PERIOD == FOCUS_PERIOD - 1;
    }

    /**
     * Returns the index of the kind of fault whose turn it is. Each pass over the kinds starts one further, so that a
     * kind that appears late in an execution does not always lose its turn to the same early one.
     */
    int focusAmong(int kinds) {
        long position = number / FOCUS_PERIOD;
        return (int) ((position + position / kinds) % kinds);
    }

    /**
     * Returns true if faults may be injected before the system has used their subject. Otherwise, the first write to a
     * disk or the first DNS lookup could never fail.
     */
    boolean anticipatesFirstUse() {
        return number % ANTICIPATION_PERIOD == FIRST_ANTICIPATION;
    }

    /** Returns true if the round goes on until its slow timers have run, provided that it has any. */
    boolean allowsOvertime() {
        return number % OVERTIME_PERIOD == FIRST_OVERTIME;
    }

    /** Returns the numbers that apply to an existing test, in one line. */
    public String forTest() {
        return String.format(Locale.ROOT, "%s, turn %d, size %d, stalls %.2f", turn.algorithm(), turn.number(), size,
                stallRate);
    }

    /** Returns the numbers that apply to a scenario in simulated time, in one line. */
    public String forScenario() {
        return String.format(Locale.ROOT,
                "size %d, preemptions %.2f, timers %.2f, calls %.2f, packets %.2f, nemesis %d",
                size, preemptionRate, timerRate, callRate, packetRate, nemesisFaults);
    }

    /** Returns the numbers that apply to a scenario in asynchronous time, in one line. */
    public String forAsynchronousScenario() {
        return String.format(Locale.ROOT, "%s, size %d, preemptions %.2f", ordersMessages() ? "POS" : "random walk",
                size, preemptionRate);
    }

    /** Returns true if the algorithm orders messages in asynchronous time. Only POS beats a random walk there. */
    boolean ordersMessages() {
        return turn.algorithm() == Algorithm.POS;
    }
}
