package dev.heddle.harness.invariant;

import dev.heddle.harness.invariant.MonitoredSystem.MonitorView;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The checker of invariants: it calls the monitors of an execution, and tracks which have been decided. */
public final class Monitors {
    private final List<Invariant> invariants;
    private final MonitoredSystem system;
    private final Cluster cluster;
    private final List<Goal> goals;
    private final boolean[] judged;
    private final boolean[] undecided;
    private Monitor[] monitors = {};
    /** The view of the cluster that each monitor reads. */
    private final MonitorView[] views;
    private final boolean[] needsEveryStep;

    /** The end index (exclusive) of the monitors that must run after every step. */
    private int endOfEveryStep;
    private int seenClientEvents;
    /** True if a state check was skipped because a thread was preempted. */
    private boolean statesUnchecked;
    /** The signatures of the violations that are not reported after a step. */
    private volatile List<String> passed = List.of();

    /** The way in which a round ended. */
    public enum RoundEnd {
        /** The system had its full time to recover, so liveness is checked too. */
        RECOVERED,
        /** The round had no complete recovery phase, so only safety is checked. */
        UNRECOVERED
    }

    public Monitors(List<Invariant> invariants, MonitoredSystem system) {
        this.invariants = List.copyOf(invariants);
        this.system = system;
        cluster = system.newView();
        judged = new boolean[invariants.size()];
        undecided = new boolean[invariants.size()];
        views = new MonitorView[invariants.size()];
        needsEveryStep = new boolean[invariants.size()];
        goals = IntStream.range(0, invariants.size()).<Goal>mapToObj(MonitorGoal::new).toList();
    }

    /** Ignores the violations with the given signatures, if a step causes them. */
    public void goPast(List<String> signatures) {
        passed = List.copyOf(signatures);
    }

    public List<String> passed() {
        return passed;
    }

    /** Replaces all monitors with new ones for the next execution. */
    public void begin() {
        monitors = new Monitor[invariants.size()];
        endOfEveryStep = 0;
        statesUnchecked = false;
        Arrays.fill(judged, false);
        Arrays.fill(undecided, false);
        for (int i = 0; i < monitors.length; i++) {
            monitors[i] = ask(i, invariants.get(i)::newMonitor);
            views[i] = system.newView();
            needsEveryStep[i] = !(monitors[i] instanceof EventMonitor);
            if (needsEveryStep[i]) {
                endOfEveryStep = i + 1;
            }
        }
        // Call every monitor after the first step, so that its MonitorView records which data it reads.
        seenClientEvents = -1;
    }

    /**
     * Checks the invariants after a step, and returns the first violation or null.
     *
     * @param acted the index of the node that ran, or -1
     * @param preempted true if some code is preempted, so that its state may be half updated
     */
    public @Nullable Violation checkStep(int acted, boolean preempted) {
        assert monitors.length == invariants.size() : "a step is checked before the execution has begun";
        if (system.isUncontrolled()) {
            return null;
        }
        if (preempted) {
            statesUnchecked = true;
            return afterEvents(acted);
        }
        Violation violation = statesUnchecked ? afterStepsOfAllNodes() : afterStep(acted);
        statesUnchecked = false;
        return violation;
    }

    private @Nullable Violation afterStepsOfAllNodes() {
        for (int node = 0; node < cluster.size(); node++) {
            Violation violation = afterStep(node);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    /** Returns the first violation that monitors see after a node takes a step, or null. */
    private @Nullable Violation afterStep(int acted) {
        int clientEvents = cluster.clients().size();
        boolean eventful = clientEvents > seenClientEvents || stepFailed();
        seenClientEvents = clientEvents;
        int end = eventful ? monitors.length : endOfEveryStep;
        for (int i = 0; i < end; i++) {
            Violation violation = afterStep(i, acted, eventful);
            if (violation != null && !isPassed(i, violation)) {
                return advised(i, violation);
            }
        }
        return null;
    }

    /**
     * Returns the first violation that the event monitors see after a step, or null. These monitors read no state,
     * so they can run while code is preempted.
     */
    private @Nullable Violation afterEvents(int acted) {
        for (int i = 0; i < monitors.length; i++) {
            if (needsEveryStep[i]) {
                continue;
            }
            Violation violation = afterStep(i, acted, true);
            if (violation != null && !isPassed(i, violation)) {
                return advised(i, violation);
            }
        }
        return null;
    }

    private boolean isPassed(int monitor, Violation violation) {
        return system.excuses(violation) || retiresAtQuestion(monitor, violation)
                || passed.stream().anyMatch(violation::sameSignature);
    }

    /** Stops checking a property if its violation is only a question. That of a built-in property never is. */
    private boolean retiresAtQuestion(int monitor, Violation violation) {
        if (invariants.get(monitor).builtIn() || !system.asksAbout(violation)) {
            return false;
        }
        monitors[monitor] = (any, acted) -> null;
        return true;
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

    private @Nullable Violation afterStep(int monitor, int acted, boolean eventful) {
        try {
            // Separate call sites see fewer monitor classes, so the JIT compiler can inline the frequent call.
            if (needsEveryStep[monitor]) {
                return monitors[monitor].afterStep(views[monitor], acted);
            }
            return eventful ? monitors[monitor].afterStep(views[monitor], acted) : null;
        } catch (Throwable thrown) {
            system.invariantThrew(invariants.get(monitor).id(), thrown);
            return null;
        }
    }

    /** Returns the goals of a recovery phase, which call the monitors of the current execution. */
    public List<Goal> goals() {
        return goals;
    }

    private final class MonitorGoal implements Goal {
        private final int monitor;

        MonitorGoal(int monitor) {
            this.monitor = monitor;
        }

        @Override
        public @Nullable Duration within() {
            return invariants.get(monitor).within();
        }

        @Override
        public boolean isAwaited() {
            return awaits(monitor);
        }

        @Override
        public @Nullable Violation violation() {
            return atEnd(monitor, RoundEnd.RECOVERED);
        }

        @Override
        public List<Query> queries() {
            return ask(monitor, List.of(), () -> monitors[monitor].queries(views[monitor]));
        }

        @Override
        public boolean polls() {
            return monitors[monitor].polls();
        }

        @Override
        public void giveUp(String clause) {
            undecided[monitor] = true;
            cluster.remark(new Remark(Remark.Topic.OBSTACLE, invariants.get(monitor).id(), clause));
        }

        @Override
        public boolean mustLast() {
            return ask(monitor, false, () -> monitors[monitor].mustLast(views[monitor]));
        }

        @Override
        public Map<ReadValue, String> readings() {
            return ask(monitor, Map.of(), () -> monitors[monitor].allReadings(views[monitor]));
        }
    }

    private boolean awaits(int monitor) {
        return ask(monitor, false, () -> monitors[monitor].awaits(views[monitor]));
    }

    /** Returns true if all monitors are {@linkplain Monitor#isSettled settled}. */
    public boolean areSettled() {
        return IntStream.range(0, monitors.length).allMatch(i -> ask(i, false, () -> monitors[i].isSettled(views[i])));
    }

    /**
     * Records that a recovery phase reached its delivery limit, which leaves the waiting monitors undecided.
     *
     * @param clause the reason and the remedy
     */
    public void cutOff(List<Goal> met, String clause) {
        for (int i = 0; i < monitors.length; i++) {
            if (met.contains(goals.get(i))) {
                continue;
            }
            if (awaits(i) || goals.get(i).mustLast()) {
                goals.get(i).giveUp(clause);
            }
        }
    }

    /** Returns the ids of the invariants that a limit has left undecided. */
    public List<String> undecided() {
        return IntStream.range(0, undecided.length).filter(i -> undecided[i]).mapToObj(i -> invariants.get(i).id())
                .toList();
    }

    /**
     * Checks the invariants at the end of a round, and returns the first violation or null.
     *
     * @param met the goals that have passed their final check already
     */
    public @Nullable Violation checkEnd(RoundEnd end, List<Goal> met) {
        for (int i = 0; i < monitors.length && !system.isUncontrolled(); i++) {
            if (met.contains(goals.get(i))) {
                continue;
            }
            Violation violation = atEnd(i, end);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    private @Nullable Violation atEnd(int monitor, RoundEnd end) {
        Violation violation = ask(monitor, () -> monitors[monitor].atEnd(views[monitor], end == RoundEnd.RECOVERED));
        return violation == null || retiresAtQuestion(monitor, violation) ? null : violation;
    }

    /** Notifies the monitors that another round is starting. */
    public void nextRound() {
        for (int i = 0; i < monitors.length; i++) {
            try {
                monitors[i].nextRound(views[i]);
            } catch (Throwable thrown) {
                system.invariantThrew(invariants.get(i).id(), thrown);
            }
        }
    }

    /** Records which monitors had something to check in the round that just ended. */
    public void endRound() {
        for (int i = 0; i < monitors.length; i++) {
            if (monitors[i] != null) {
                judged[i] |= !views[i].blank() && ask(i, true, monitors[i]::judged);
                undecided[i] |= monitors[i].gaveUp();
            }
        }
    }

    /** Ends the last round, and adds a remark for each invariant that had something to check. */
    public void end() {
        endRound();
        for (int i = 0; i < monitors.length; i++) {
            String id = invariants.get(i).id();
            if (undecided[i]) {
                cluster.remark(new Remark(Remark.Topic.UNDECIDED, id));
            } else if (judged[i]) {
                cluster.remark(new Remark(Remark.Topic.CHECKED, id));
            }
        }
    }

    /** Calls a monitor. If it throws, reports that to the system, and returns the fallback value. */
    private <A> A ask(int monitor, A otherwise, Supplier<A> question) {
        return Objects.requireNonNullElse(ask(monitor, question), otherwise);
    }

    /** Calls a monitor. If it throws, reports that to the system, and returns null. */
    private <A> @Nullable A ask(int monitor, Supplier<A> question) {
        try {
            return question.get();
        } catch (Throwable thrown) {
            system.invariantThrew(invariants.get(monitor).id(), thrown);
            return null;
        }
    }
}
