package dev.heddle.harness.world.delivery;

import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A record of the failures in a step: exceptions, mutated messages and uncontrolled behavior. */
public final class FailureTracker {
    private final NodeSet nodes;
    private final StepContext context;
    private final FaultMarks marks;
    private final List<UncontrolledBehavior> refusals = new ArrayList<>();
    private final List<StartFailure> failedStarts = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private @Nullable Failure failure;
    private @Nullable ChangedMessage changed;
    private List<LostMessage> lost = List.of();
    private @Nullable UncontrolledBehavior uncontrolled;
    private @Nullable Deadlock deadlock;
    private @Nullable DataRace race;
    private boolean injecting;
    private boolean injected;
    private boolean enteredHandler;
    private boolean faultFree;
    private long lastFaultNanos;

    public FailureTracker(NodeSet nodes, StepContext context, FaultMarks marks) {
        this.nodes = nodes;
        this.context = context;
        this.marks = marks;
        nodes.all().forEach(node -> node.disk().onError(() -> injectedInto(node)));
    }

    private void injectedInto(Node node) {
        node.injectedNanos = context.nowNanos();
        node.hitUntil(context.nowNanos());
    }

    public void clear() {
        forgetStep();
        uncontrolled = null;
        refusals.clear();
        failedStarts.clear();
        findings.clear();
        faultFree = true;
        injecting = false;
        injected = false;
        enteredHandler = false;
        lastFaultNanos = 0;
    }

    private void forgetStep() {
        failure = null;
        changed = null;
        deadlock = null;
        race = null;
        lost = List.of();
    }

    public void nextStep(Action action) {
        forgetStep();
        if (action instanceof Pending) {
            return;
        }
        Event event = action.toEvent();
        if (event.faultFree()) {
            return;
        }
        faultFree = false;
        Action fault = action;
        if (action instanceof Intervention timed) {
            faultLastsUntil(StepContext.EPOCH_NANOS + timed.nanos());
            fault = timed.action();
        }
        if (fault instanceof FaultMarks.SelfMarking) {
            return;
        }
        // A fault can cause errors on the nodes that it names. One that does worse harm adds its own marks.
        List<String> named = event.nodes();
        for (Node node : nodes.all()) {
            if (named.contains(node.name())) {
                marks.add(node, Harm.ERROR);
            }
        }
    }

    /** Records the time until which a fault has an effect. */
    public void faultLastsUntil(long nanos) {
        lastFaultNanos = Math.max(lastFaultNanos, nanos);
    }

    /** Records a crash or an injected exception in the running handler. */
    public void faultInHandler(Node node, Harm harm) {
        marks.add(node, harm);
        faultFree = false;
        faultLastsUntil(context.nowNanos());
    }

    /** Records that a command was sent to a node that is down. */
    public void commandLost(Node node) {
        marks.add(node, Harm.LOSS);
        faultFree = false;
    }

    /** Records that a fault may happen at any step of the execution. */
    public void expectFaults() {
        nodes.all().forEach(node -> marks.add(node, Harm.ERROR));
        faultFree = false;
    }

    /** Returns true if nothing was lost and no fault was injected. This is for reports, and excuses nothing. */
    public boolean faultFree() {
        return faultFree;
    }

    /**
     * Returns the simulated time of the last fault, or the end of a pause or DNS failure if that is later; 0 if there
     * was none.
     */
    public long lastFaultNanos() {
        return nodes.all().stream().mapToLong(node -> Math.max(node.pausedUntilNanos, node.host().dnsFailsUntilNanos()))
                .reduce(lastFaultNanos, Math::max);
    }

    /** Returns the first uncaught exception of this step, or null. */
    public @Nullable Failure failure() {
        return failure;
    }

    /**
     * Records the first exception of the step. Ignores consequences of injected faults and exceptions from crashed
     * nodes.
     */
    public void failed(Failure uncaught) {
        boolean down = uncaught.node() >= 0 && !nodes.all().get(uncaught.node()).up();
        if (down) {
            return;
        }
        if (!refusals.isEmpty() && UncontrolledBehavior.isRefusal(uncaught.cause())) {
            // Heddle has blocked a call that the application cannot do without, so this is not its bug.
            uncontrolled(refusals.getLast());
            return;
        }
        if (failure == null && !InjectedException.causes(uncaught.cause())) {
            failure = uncaught;
        }
    }

    /** Returns the deadlock that arose in this step, or null. */
    public @Nullable Deadlock deadlock() {
        return deadlock;
    }

    public void deadlocked(Deadlock found) {
        deadlock = found;
    }

    /** Returns the first data race that arose in this step, or null. */
    public @Nullable DataRace race() {
        return race;
    }

    public void raced(DataRace found) {
        if (race == null) {
            race = found;
        }
    }

    /** Returns the mutated message that the step delivered, or null. */
    public @Nullable ChangedMessage changed() {
        return changed;
    }

    /** Records a message that is about to be delivered, if its text has changed since it was sent. */
    void delivers(Message message) {
        String received = message.changedText();
        if (received == null || received.equals(message.text())) {
            return;
        }
        List<String> nodes = Stream.of(message.from(), message.to())
                .filter(endpoint -> endpoint.node() != null)
                .map(endpoint -> endpoint.node().name())
                .distinct()
                .toList();
        changed = new ChangedMessage(
                nodes, message.from().name(), message.to().name(), message.kind(), message.text(), received);
    }

    /** Returns the messages that the target dropped in this step. */
    public List<LostMessage> lostMessages() {
        return lost;
    }

    /** Records a lost message or write that has no valid excuse. */
    public void lost(LostMessage message) {
        lost = Stream.concat(lost.stream(), Stream.of(message)).toList();
    }

    /** Returns the first uncontrolled behavior of the target, or null. */
    public @Nullable UncontrolledBehavior uncontrolled() {
        return uncontrolled;
    }

    /** Records uncontrolled behavior; only the first occurrence is kept. */
    public void uncontrolled(UncontrolledBehavior behavior) {
        if (uncontrolled == null) {
            uncontrolled = behavior;
        }
    }

    /** Returns the distinct calls that were blocked with an ordinary exception, most recent last. */
    public List<UncontrolledBehavior> refusals() {
        return refusals;
    }

    public void refused(UncontrolledBehavior refusal) {
        refusals.removeIf(known -> known.what().equals(refusal.what()));
        refusals.add(refusal);
    }

    /** Returns the questions and the other findings of this execution, in order. */
    public List<Finding> findings() {
        return findings;
    }

    /** Records a violation after which the execution goes on, unless it repeats an earlier one. */
    public void found(Finding finding) {
        if (findings.stream().noneMatch(earlier -> earlier.violation().sameSignature(finding.violation()))) {
            findings.add(finding);
        }
    }

    public List<StartFailure> failedStarts() {
        return failedStarts;
    }

    public void startFailed(StartFailure start) {
        failedStarts.add(start);
    }

    /** Makes the next handler throw an exception. */
    public void inject() {
        injecting = true;
    }

    /** Cancels the injected exception. Returns true if no handler has thrown it. */
    public boolean withdraw() {
        boolean unused = injecting;
        injecting = false;
        return unused;
    }

    /** Called when a handler begins. Throws the injected exception, if there is one. */
    public void enters() {
        enteredHandler = true;
        if (injecting) {
            injecting = false;
            injected = true;
            boolean failsCall = context.handled() != null && context.handled().isServiceExchange();
            Node node = context.requireRunning().requireNode();
            faultInHandler(node, failsCall ? Harm.ERROR : Harm.ACTOR_FAILURE);
            if (!failsCall) {
                injectedInto(node);
            }
            throw new InjectedException();
        }
    }

    /** Returns true if a handler has thrown an injected exception. */
    public boolean hasInjected() {
        return injected;
    }

    /** Returns true if a handler has begun, into which an exception could have been injected. */
    public boolean hasEnteredHandler() {
        return enteredHandler;
    }
}
