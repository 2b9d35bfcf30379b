package dev.heddle.harness.run;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.WorldView;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The monitors of the current execution. Also tracks which invariants have been decided. */
final class Monitors {
    private static final Outcome PASSED = new Outcome.Passed();

    private final List<Invariant> invariants;
    private final Supplier<WorldView> newView;
    private final Supplier<UncontrolledBehavior> uncontrolled;
    private final Cluster cluster;
    private final List<Goal> goals;
    private final boolean[] judged;
    private final boolean[] undecided;
    private Monitor[] monitors = {};
    /** The view of the cluster that each monitor reads. */
    private final WorldView[] shown;
    private final boolean[] needsEveryStep;

    /** The end index (exclusive) of the monitors that must run after every step. */
    private int endOfEveryStep;
    private int seenClientEvents;
    /** True if a state check was skipped because a thread was preempted. */
    private boolean statesUnchecked;

    /** @param uncontrolled returns the target's first uncontrolled behavior, or null */
    Monitors(List<Invariant> invariants, Supplier<WorldView> newView, Supplier<UncontrolledBehavior> uncontrolled) {
        this.invariants = List.copyOf(invariants);
        this.newView = newView;
        this.uncontrolled = uncontrolled;
        cluster = newView.get();
        judged = new boolean[invariants.size()];
        undecided = new boolean[invariants.size()];
        shown = new WorldView[invariants.size()];
        needsEveryStep = new boolean[invariants.size()];
        goals = IntStream.range(0, invariants.size()).mapToObj(this::goal).toList();
    }

    /** Replaces all monitors with new ones for the next execution. */
    void begin() {
        monitors = new Monitor[invariants.size()];
        endOfEveryStep = 0;
        statesUnchecked = false;
        Arrays.fill(judged, false);
        Arrays.fill(undecided, false);
        for (int i = 0; i < monitors.length; i++) {
            monitors[i] = ask(i, null, invariants.get(i)::newMonitor);
            shown[i] = newView.get();
            needsEveryStep[i] = !(monitors[i] instanceof EventMonitor);
            endOfEveryStep = needsEveryStep[i] ? i + 1 : endOfEveryStep;
        }
        // Call every monitor after the first step, so that its WorldView records which data it reads.
        seenClientEvents = -1;
    }

    /**
     * Checks the invariants after a step.
     *
     * @param acted the index of the node that ran, or -1
     * @param preempted true if some code is preempted, so that its state may be half updated
     */
    Outcome checkStep(int acted, boolean preempted) {
        if (uncontrolled.get() != null) {
            return new Outcome.Unsupported(uncontrolled.get());
        }
        if (preempted) {
            statesUnchecked = true;
            return outcomeOf(afterEvents(acted), false);
        }
        Violation violation = statesUnchecked ? afterStepsOfAllNodes() : afterStep(acted);
        statesUnchecked = false;
        return outcomeOf(violation, false);
    }

    /** Returns the outcome for a violation, which may be null. Uncontrolled behavior makes any check meaningless. */
    Outcome outcomeOf(Violation violation, boolean liveness) {
        if (uncontrolled.get() != null) {
            return new Outcome.Unsupported(uncontrolled.get());
        }
        return violation == null ? PASSED : new Outcome.Violated(violation, liveness);
    }

    private Violation afterStepsOfAllNodes() {
        for (int node = 0; node < cluster.size(); node++) {
            Violation violation = afterStep(node);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    /** Returns the first violation that monitors see after a node takes a step, or null. */
    private Violation afterStep(int acted) {
        int clientEvents = cluster.clients().size();
        boolean eventful = clientEvents > seenClientEvents || stepFailed();
        seenClientEvents = clientEvents;
        int end = eventful ? monitors.length : endOfEveryStep;
        for (int i = 0; i < end; i++) {
            Violation violation = afterStep(i, acted, eventful);
            if (violation != null) {
                return advised(i, violation);
            }
        }
        return null;
    }

    /**
     * Returns the first violation that the event monitors see after a step, or null. These monitors read no state,
     * so they can run while code is preempted.
     */
    private Violation afterEvents(int acted) {
        for (int i = 0; i < monitors.length; i++) {
            Violation violation = needsEveryStep[i] ? null : afterStep(i, acted, true);
            if (violation != null) {
                return advised(i, violation);
            }
        }
        return null;
    }

    private Violation advised(int monitor, Violation violation) {
        return invariants.get(monitor).builtIn() ? violation.ofBuiltIn() : violation;
    }

    /** Returns true if the last step had an exception, a lost or changed message, a deadlock or a data race. */
    private boolean stepFailed() {
        return cluster.failure() != null || cluster.changedMessage() != null
                || !cluster.lostMessages().isEmpty()
                || cluster.deadlock() != null || cluster.race() != null;
    }

    private Violation afterStep(int monitor, int acted, boolean eventful) {
        try {
            // Separate call sites see fewer monitor classes, so the JIT compiler can inline the frequent call.
            if (needsEveryStep[monitor]) {
                return monitors[monitor].afterStep(shown[monitor], acted);
            }
            return eventful ? monitors[monitor].afterStep(shown[monitor], acted) : null;
        } catch (Throwable thrown) {
            blame(monitor, thrown);
            return null;
        }
    }

    /** Returns the goals of a recovery phase, which call the monitors of the current execution. */
    List<Goal> goals() {
        return goals;
    }

    private Goal goal(int monitor) {
        return new Goal(invariants.get(monitor).within(), () -> awaits(monitor), () -> atEnd(monitor, true),
                () -> ask(monitor, List.of(), () -> monitors[monitor].queries(shown[monitor])));
    }

    private boolean awaits(int monitor) {
        return ask(monitor, false, () -> monitors[monitor].awaits(shown[monitor]));
    }

    /** Records that a recovery phase reached its delivery limit, which leaves the waiting monitors undecided. */
    void cutOff() {
        for (int i = 0; i < monitors.length; i++) {
            undecided[i] |= awaits(i);
        }
    }

    /** Returns the ids of the invariants that a limit has left undecided. */
    List<String> undecided() {
        return IntStream.range(0, undecided.length).filter(i -> undecided[i]).mapToObj(i -> invariants.get(i).id())
                .toList();
    }

    /** Checks the invariants at the end of a round. Liveness is checked only after a recovery phase. */
    Outcome checkEnd(boolean afterRecovery) {
        Violation violation = null;
        for (int i = 0; i < monitors.length && violation == null && uncontrolled.get() == null; i++) {
            violation = atEnd(i, afterRecovery);
        }
        return outcomeOf(violation, afterRecovery);
    }

    private Violation atEnd(int monitor, boolean afterRecovery) {
        return ask(monitor, null, () -> monitors[monitor].atEnd(shown[monitor], afterRecovery));
    }

    /** Notifies the monitors that another round is starting. */
    void nextRound() {
        for (int i = 0; i < monitors.length; i++) {
            try {
                monitors[i].nextRound(shown[i]);
            } catch (Throwable thrown) {
                blame(i, thrown);
            }
        }
    }

    /** Records which monitors had something to check in the round that just ended. */
    void endRound() {
        for (int i = 0; i < monitors.length; i++) {
            if (monitors[i] != null) {
                judged[i] |= !shown[i].blank() && ask(i, true, monitors[i]::judged);
                undecided[i] |= monitors[i].gaveUp();
            }
        }
    }

    /** Ends the last round, and adds a remark for each invariant that had something to check. */
    void end() {
        endRound();
        for (int i = 0; i < monitors.length; i++) {
            if (undecided[i] || judged[i]) {
                cluster.remark(new Remark(
                        undecided[i] ? Remark.Topic.UNDECIDED : Remark.Topic.CHECKED, invariants.get(i).id()));
            }
        }
    }

    private <A> A ask(int monitor, A otherwise, Supplier<A> question) {
        try {
            return question.get();
        } catch (Throwable thrown) {
            blame(monitor, thrown);
            return otherwise;
        }
    }

    /** Reports an exception as an error in the invariant, unless uncontrolled behavior caused it. */
    private void blame(int monitor, Throwable thrown) {
        if (thrown instanceof HookError known) {
            throw known;
        } else if (uncontrolled.get() == null) {
            throw HookError.threw("the invariant " + invariants.get(monitor).id(), thrown);
        }
    }
}
