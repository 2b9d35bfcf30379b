package dev.heddle.harness.world;

import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.CodePoint;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Resumption;
import dev.heddle.harness.world.delivery.StepContext;
import dev.heddle.harness.world.delivery.TimeModel;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The logic that decides where running code is preempted.
 *
 * <p>A replay knows the locations in advance from {@link Preempt} events. A search cannot know which locations the next
 * step will reach, so it decides only when the code reaches a source location.
 */
public final class Preemptions {
    private static final long NOT_PREEMPTIBLE = -1;

    private final Port port;
    private final TimeModel time;
    private final History history;
    private final StepContext context;
    private final Set<Planned> planned = new LinkedHashSet<>();
    /**
     * The planned preemptions by source location. Every operation looks up its location, and a schedule for a test
     * class has hundreds of preemptions.
     */
    private final Map<String, List<Planned>> plannedAt = new HashMap<>();
    /** The number of operations in the current step, by owner and location. */
    private final Map<OwnerLocation, Integer> reached = new HashMap<>();
    private final Set<String> sharedVariables = new HashSet<>();
    /** The preempted code that may resume before its usual time. */
    private final List<Suspended> suspended = new ArrayList<>();

    /** The event for the preemption that is about to begin, if its length may differ; otherwise null. */
    private @Nullable Preempt beginning;

    private UnaryOperator<String> methodAt = location -> "";
    private @Nullable Consumer<Reached> observer;

    /** The node that takes the current step, or null unless that step is a delivery. */
    private @Nullable Node stepping;

    private Depth depth = Depth.APPLICATION;
    private @Nullable Preemptor preemptor;

    /** The time of the previous step, or {@link #NOT_PREEMPTIBLE} if a search must not preempt the current step. */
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

    /**
     * An operation that running code is about to perform.
     *
     * @param target the object that it accesses, or null
     */
    public record Reached(Endpoint owner, Site site, Object target, Sharing sharing) {}

    /** The part of a search that decides on preemptions, and records them. */
    public interface Preemptor {

        /** Returns true if the running thread should be preempted; see {@link Preemptions#reach}. */
        boolean preempts(Reached operation, BooleanSupplier canStop);

        /** Returns false if the preemptor no longer needs to be notified of operations. */
        default boolean isActive() {
            return true;
        }

        /** Drops all references to the targets of earlier operations. */
        default void forgetObjects() {}

        /**
         * Called after each step of a node with preempted code. Returns the resumption that should run now, or null.
         *
         * @param waiting that node's resumptions, oldest first
         */
        default @Nullable Pending resumesEarly(List<Pending> waiting) {
            return null;
        }
    }

    private static final class Suspended {
        final Preempt event;
        final Pending resumption;

        /** The steps that the node has completed since the preempted one, which is itself about to end. */
        int steps = -1;

        Suspended(Preempt event, Pending resumption) {
            this.event = event;
            this.resumption = resumption;
        }
    }

    private record OwnerLocation(Endpoint owner, String location) {}

    private static final class Planned {
        final Preempt event;
        int occurrencesLeft;

        Planned(Preempt event) {
            this.event = event;
            occurrencesLeft = event.occurrence();
        }
    }

    Preemptions(Port port, TimeModel time, History history, StepContext context) {
        this.port = port;
        this.time = time;
        this.history = history;
        this.context = context;
    }

    void clear() {
        depth = Depth.APPLICATION;
        planned.clear();
        plannedAt.clear();
        sharedVariables.clear();
        suspended.clear();
        beginning = null;
        preemptor = null;
        observer = null;
    }

    /** Sets the function that returns the running method with a source location, or an empty string. */
    public void findMethodsBy(UnaryOperator<String> function) {
        methodAt = function;
    }

    /** Describes the operation that the running code is about to perform. This walks its stack. */
    public CodePoint pointOf(Reached operation) {
        Site site = operation.site();
        return CodePoint.of(methodAt.apply(site.location()), site.variable(), site.writes());
    }

    /** Reports all further operations of this execution. */
    public void observe(Consumer<Reached> listener) {
        observer = listener;
    }

    /**
     * Returns the modifiable set of fields and classes that several threads have touched in this execution. A
     * search may add entries from an earlier execution before any code runs.
     */
    public Set<String> sharedVariables() {
        return sharedVariables;
    }

    /** Lets a search choose the preemptions from now on. */
    public void search(Preemptor decisions) {
        preemptor = decisions;
    }

    /** Called before a garbage collection, which the search must not affect. */
    public void forgetObjects() {
        if (preemptor != null) {
            preemptor.forgetObjects();
        }
    }

    public Depth depth() {
        return depth;
    }

    /** Raises the preemption {@link Depth} to at least the given value. Must be called before any code runs. */
    public void depth(Depth wanted) {
        if (!depth.includes(wanted)) {
            depth = wanted;
        }
    }

    /** Records that the execution needs a preemption point, which other major versions of the JDK may not have. */
    private void dependOn(String location) {
        if (Depth.of(location) == Depth.JDK) {
            port.dependsOn("jdk", Runtime.version().feature());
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
    void nextStep(Action action, boolean beforeRecovery) {
        if (!reached.isEmpty()) {
            reached.clear();
        }
        beforeNanos = action instanceof Pending && beforeRecovery ? context.nowNanos() : NOT_PREEMPTIBLE;
    }

    /** Counts a delivery, even one with a fault: if the fault misses, a replay has a plain delivery there. */
    void delivers(Pending step) {
        stepping = step.receiver().node();
    }

    /** Begins the preemption that {@link #reach} has asked for. */
    public void suspend(Endpoint owner, String location, Runnable resume) {
        dependOn(location);
        Pending resumption = new Resumption(owner, location, beginning == null ? 0 : beginning.nanos());
        port.ready(resumption, () -> {
            resumption.choicePoint().forgetTarget();
            resume.run();
        });
        if (beginning != null && time.isSimulated()) {
            suspended.add(new Suspended(beginning, resumption));
        }
        beginning = null;
    }

    /** Ends the preemptions that have reached their step limit, or that the search chooses to end. */
    void endStep() {
        Node node = stepping;
        stepping = null;
        if (node == null || suspended.isEmpty()) {
            return;
        }
        suspended.removeIf(code -> !code.resumption.isQueued());
        List<Suspended> local = suspended.stream().filter(code -> code.resumption.receiver().node() == node).toList();
        Pending chosen = preemptor == null || local.isEmpty()
                ? null
                : preemptor.resumesEarly(local.stream().map(code -> code.resumption).toList());
        for (Suspended code : local) {
            code.steps++;
            if (code.steps == 0) {
                // The preempted step itself has just ended, so nothing has overtaken the code yet.
                continue;
            }
            if (code.steps == code.event.steps() || code.resumption == chosen) {
                history.amend(code.event, code.event.withSteps(code.steps));
                time.advance(code.resumption);
                suspended.remove(code);
            }
        }
    }

    /** Returns the first planned preemption whose location has not been reached, or null. */
    public @Nullable Preempt unreached() {
        return planned.isEmpty() ? null : planned.iterator().next().event;
    }

    /** Returns the number of planned preemptions whose locations have not been reached. */
    public int missed() {
        return planned.size();
    }

    /** Returns false if no preemption can happen, so that running code need not call {@link #reach}. */
    public boolean arePossible() {
        boolean isSearching = preemptor != null && preemptor.isActive();
        return isSearching || !planned.isEmpty() || observer != null;
    }

    /**
     * Called before an operation. Returns true if the running thread should be preempted there.
     *
     * @param canStop returns false if the code is in a state in which it cannot be preempted; it may be slow
     */
    public boolean reach(Reached operation, BooleanSupplier canStop) {
        if (operation.owner().isOnServer()) {
            return false;
        }
        if (observer != null) {
            observer.accept(operation);
        }
        boolean isDue = countDownPlanned(operation.owner(), operation.site().location());
        if (isDue) {
            return canStop.getAsBoolean();
        }
        return preemptor != null && preemptor.preempts(operation, canStop);
    }

    /** Counts an operation, and returns its 1-based occurrence at its location in the current step. */
    public int countInStep(Reached operation) {
        return reached.merge(new OwnerLocation(operation.owner(), operation.site().location()), 1, Integer::sum);
    }

    /** Records a preemption as if it had been planned before the current step. Returns false if that is impossible. */
    public boolean insertBeforeStep(Preempt preempt, BooleanSupplier canStop) {
        if (beforeNanos == NOT_PREEMPTIBLE) {
            return false;
        }
        Action event = time.between(beforeNanos, context.nowNanos(), preempt);
        if (event == null || !canStop.getAsBoolean()) {
            return false;
        }
        history.insertBeforeStep(event);
        beginning = preempt;
        return true;
    }

    /** Counts an operation towards the preemptions that are planned there. Returns true if one of them is due. */
    private boolean countDownPlanned(Endpoint owner, String location) {
        boolean due = false;
        List<Planned> here = plannedAt.getOrDefault(location, List.of());
        for (int i = here.size() - 1; i >= 0; i--) {
            Planned next = here.get(i);
            if (!next.event.appliesTo(owner.name())) {
                continue;
            }
            next.occurrencesLeft--;
            if (next.occurrencesLeft == 0) {
                planned.remove(here.remove(i));
                beginning = next.event.steps() > 0 || next.event.nanos() > 0 ? next.event : null;
                due = true;
            }
        }
        return due;
    }
}
