package dev.heddle.minimizer;

import java.util.List;

/** All numeric constants of the minimizer. */
public final class Tuning {
    /** The cost of starting a system in simulated time, in steps. */
    static final long START_STEPS = 1_500;
    /** The cost of resetting a system in asynchronous time, in steps. */
    static final long RESET_STEPS = 12;
    /** In simulated time, an execution that costs more steps than this is expensive: a replay takes seconds. */
    public static final long EXPENSIVE_STEPS = 40_000;
    /** The maximum cost of one replay, and the step limit of a {@link Neighborhood} and of testing settings. */
    public static final long MAX_REPLAY_STEPS = 100_000;
    /** Minimization ends after this many steps without improvement. Mutation may use half of this budget. */
    static final long REDUCTION_STEPS = 2_000_000;
    /** The total number of steps for minimizing a schedule with a load, of which one replay may take a million. */
    static final long LOAD_STEPS = 5_000_000;

    /** The total number of steps for isolating an existing test from its class, and again for minimizing it. */
    public static final long TEST_STEPS = 5_000_000;

    /** In simulated time, mutation ends after this many steps without improvement. */
    static final long RETIMING_STEPS = 200_000;
    /** The limit on mutation attempts without improvement, as a multiple of the cube of the event count. */
    static final double MUTATIONS = 0.5;
    /** The size up to which a schedule is readable. */
    static final int READABLE_SIZE = 20;
    /** The limit on mutation attempts without improvement for each event of a readable schedule. */
    static final int READABLE_MUTATIONS = 25;
    /** In a longer schedule, that limit grows by this multiple of the square of the excess size. */
    static final double EXCESS_MUTATIONS = 2.5;
    /** A mutation may grow the schedule to this multiple of the smallest size, plus one event. */
    static final double MAX_GROWTH = 1.1;
    /** The probability that a mutation which grows the schedule is kept. */
    static final double GROWTH_CHANCE = 0.3;
    /** The ratio of the steps for mutations to those for new executions. */
    static final int MUTATIONS_PER_RESTART = 2;
    /** A new execution is given up if one pass of reductions leaves it larger than this multiple of the smallest. */
    static final double MAX_RESTART_GROWTH = 1.2;
    /** The schedule size is divided by this number, rounding down, to give the minimum improvement that counts. */
    static final int GAIN_DIVISOR = 20;
    /** The factor by which {@code heddle minimize} multiplies the limits. */
    public static final int THOROUGH_EFFORT = 10;
    /** The smallest cluster for new executions. In a smaller one, any node failure breaks the quorum. */
    static final int MIN_CLUSTER = 3;
    /** The length to which postponements are stretched, and the longest gap that a mutation draws. */
    static final int LONG_WAIT_MICROS = 10_000;
    /** The number of events of a kind that are tried if all would be too many: the last ones, or the longest waits. */
    public static final int BREADTH = 4;
    /** The delays of the last fault or command in a neighborhood. */
    static final List<Integer> DELAY_MILLIS = List.of(1, 10, 100, 1_000, 10_000, 60_000);
    /** The number of events in the cache of recovery phases. It does not affect results. */
    public static final int CACHED_EVENTS = 200_000;

    private Tuning() {}
}
