package dev.heddle.harness.world;

import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Depth;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The logic that decides where running code is preempted.
 *
 * <p>A replay knows the locations in advance from {@link Preempt} events. A search cannot know which locations the next
 * step will reach, so it decides only when the code reaches a source location, and then inserts the event into the
 * history before the current step.
 */
public final class Preemptions {
    /** The fraction of a search's executions that have preemptions. */
    private static final double SHARE = 0.6;
    private static final int MAX_PER_EXECUTION = 4;
    /** Each execution draws the probability of a preemption at an operation on shared memory from this range. */
    private static final LogUniform CHANCE = new LogUniform(0.002, 0.5);
    /**
     * The factor by which that probability is lower for memory that only one actor, task or thread has touched so far.
     */
    private static final double UNSHARED_FACTOR = 0.1;

    /** Preemptions at a location become rarer once a step has reached it this many times, as happens in a loop. */
    private static final int FEW_OPERATIONS = 4;
    /**
     * The per-execution limit on extra preemptions that target conflicting accesses, and the range of their
     * probability at a new location.
     */
    private static final int MAX_AIMED = 24;
    private static final LogUniform AIMED_CHANCE = new LogUniform(0.05, 0.8);

    private final World world;
    /** The number of targeted preemptions at each location. Each halves the probability of the next one there. */
    private final Map<String, Integer> aimedAt = new HashMap<>();
    private final Set<Planned> planned = new LinkedHashSet<>();
    /**
     * The planned preemptions by source location. Every operation looks up its location, and a schedule for a test
     * class has hundreds of preemptions.
     */
    private final Map<String, List<Planned>> plannedAt = new HashMap<>();
    /** The number of operations in the current step, by owner and location. */
    private final Map<Place, Integer> reached = new HashMap<>();
    private final Set<String> sharedVariables = new HashSet<>();
    private Depth depth = Depth.APPLICATION;
    private Rng rng;
    private double chance;
    private int left;
    private double aimedChance;
    private int aimedLeft;
    /** The time of the previous step, or -1 if a search must not preempt the current step. */
    private long beforeNanos;

    /** The known sharing state of the memory that an operation accesses. */
    public enum Sharing {
        /** Only one actor, task or thread has accessed the memory so far. */
        NONE,
        SHARED,
        /**
         * Two actors, tasks or threads accessed the same object in close succession, and one modified it. This is the
         * near miss of TSVD (Li et al., SOSP 2019).
         */
        CONFLICTING
    }

    private record Place(Endpoint owner, String location) {}

    private static final class Planned {
        final Preempt event;
        int occurrencesLeft;

        Planned(Preempt event) {
            this.event = event;
            occurrencesLeft = event.occurrence();
        }
    }

    Preemptions(World world) {
        this.world = world;
    }

    void clear() {
        depth = Depth.APPLICATION;
        planned.clear();
        plannedAt.clear();
        sharedVariables.clear();
        aimedAt.clear();
        left = 0;
        aimedLeft = 0;
    }

    /**
     * Returns the modifiable set of fields and classes that several threads have touched in this execution. A
     * search may add entries from an earlier execution before any code runs.
     */
    public Set<String> sharedVariables() {
        return sharedVariables;
    }

    /** Draws the preemptions for the rest of this round from a generator. */
    public void search(Rng source) {
        rng = source;
        left = rng.chance(SHARE) ? 1 + rng.nextInt(MAX_PER_EXECUTION) : 0;
        chance = CHANCE.next(rng);
        aimedLeft = left == 0 ? 0 : MAX_AIMED;
        aimedChance = 0;
        aimedAt.clear();
    }

    public Depth depth() {
        return depth;
    }

    /** Lets this execution be preempted at least down to a depth. A search must call this before any code runs. */
    public void depth(Depth wanted) {
        depth = depth.includes(wanted) ? depth : wanted;
    }

    /** Records that the execution needs a preemption point, which other major versions of the JDK may not have. */
    public void dependOn(String location) {
        if (Depth.of(location) == Depth.JDK) {
            world.port().dependsOn("jdk", Runtime.version().feature());
        }
    }

    void plan(Preempt event) {
        depth(Depth.of(event.location()));
        dependOn(event.location());
        Planned added = new Planned(event);
        planned.add(added);
        plannedAt.computeIfAbsent(event.location(), location -> new ArrayList<>()).add(added);
    }

    /**
     * Called before a step. A search may preempt only a plain delivery outside the recovery phase, because a schedule
     * can list a preemption only there.
     */
    void nextStep(Action action) {
        if (!reached.isEmpty()) {
            reached.clear();
        }
        beforeNanos = action instanceof Pending && !world.recoveryPhase().begun() ? world.nowNanos() : -1;
    }

    /** Returns the first planned preemption whose location has not been reached, or null. */
    public Preempt unreached() {
        return planned.isEmpty() ? null : planned.iterator().next().event;
    }

    /** Returns false if no preemption can happen, so that running code need not call {@link #reach}. */
    public boolean arePossible() {
        return left + aimedLeft > 0 || !planned.isEmpty() || world.deviations().needOperations();
    }

    /**
     * Called before an operation. Returns true if the running code has to stop there.
     *
     * @param canStop returns false if the code is in a state in which it cannot be preempted; it may be slow
     */
    public boolean reach(Endpoint owner, String location, Sharing sharing, BooleanSupplier canStop) {
        if (owner.isOnServer()) {
            return false;
        } else if (world.deviations().preempts(owner, location, sharing != Sharing.NONE, canStop)) {
            return true;
        } else if (isPlanned(owner, location)) {
            return canStop.getAsBoolean();
        } else if (left + aimedLeft == 0 || beforeNanos < 0) {
            return false;
        }
        int occurrence = reached.merge(new Place(owner, location), 1, Integer::sum);
        boolean aimed = sharing == Sharing.CONFLICTING && aimedLeft > 0;
        double probability =
                aimed ? aimedChance(location) : sharing == Sharing.NONE ? chance * UNSHARED_FACTOR : chance;
        if (!aimed && left == 0 || !rng.chance(probability * FEW_OPERATIONS / Math.max(FEW_OPERATIONS, occurrence))
                || !world.model().hasWorkSoon()) {
            return false;
        }
        Preempt preempt = new Preempt(owner.name(), location, occurrence);
        Action event = world.model().between(beforeNanos, world.nowNanos(), preempt);
        if (event == null || !canStop.getAsBoolean()) {
            return false;
        }
        if (aimed) {
            aimedLeft--;
            aimedAt.merge(location, 1, Integer::sum);
        } else {
            left--;
        }
        world.history().insertBeforeStep(event);
        return true;
    }

    private double aimedChance(String location) {
        aimedChance = aimedChance == 0 ? AIMED_CHANCE.next(rng) : aimedChance;
        return aimedChance / (1 << aimedAt.getOrDefault(location, 0));
    }

    private boolean isPlanned(Endpoint owner, String location) {
        boolean due = false;
        List<Planned> here = plannedAt.getOrDefault(location, List.of());
        for (int i = here.size() - 1; i >= 0; i--) {
            Planned next = here.get(i);
            if (next.event.owner().equals(owner.name()) && --next.occurrencesLeft == 0) {
                planned.remove(here.remove(i));
                due = true;
            }
        }
        return due;
    }
}
