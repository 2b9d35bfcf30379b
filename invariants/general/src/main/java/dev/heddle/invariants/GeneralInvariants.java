package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Leftover;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Invariants for any actor system, and factories for a scenario's own properties. */
public final class GeneralInvariants {
    private GeneralInvariants() {}

    /** Returns the invariants that hold in every system; they are checked unless the user skips them. */
    public static List<Invariant> all() {
        return List.of(BuiltInInvariant.values());
    }

    /** Returns {@code no-dead-letters}: no message is sent to an actor that has stopped or never existed. */
    public static Invariant noDeadLetters() {
        return new NoLostMessage("no-dead-letters", LostMessage.Reason.DEAD_LETTER);
    }

    /** Returns {@code no-unhandled-messages}: every actor handles the messages that it receives. */
    public static Invariant noUnhandledMessages() {
        return new NoLostMessage("no-unhandled-messages", LostMessage.Reason.UNHANDLED);
    }

    /**
     * Returns {@code replies-are-durable}: if an actor replies to a client and persists events in the same handler, the
     * events are not lost.
     */
    public static Invariant repliesAreDurable() {
        return new NoLostMessage("replies-are-durable", LostMessage.Reason.REPLIED_EARLY);
    }

    /**
     * Returns {@code state-survives-restart}: a node's actor recovers the state that it had before the crash, if both
     * states contain the same number of events.
     */
    public static Invariant stateSurvivesRestart() {
        return new StateSurvivesRestart();
    }

    /**
     * Returns {@code no-progress}: a fault-free, fairly scheduled system leaves no client waiting. For scenarios
     * with a recovery phase.
     *
     * @param progress accepts the replies that count. If the scenario has a probe, some node must send such a reply
     *     within the scenario's recovery time; without a probe, every command that no fault has hit must receive
     *     one.
     */
    public static Invariant noProgress(Predicate<String> progress) {
        return new NoProgress(progress, false);
    }

    /** Returns {@code no-progress} in a stricter form: commands need replies even if the scenario has a probe. */
    public static Invariant repliesToEachCommand() {
        return new NoProgress(reply -> true, true);
    }

    /**
     * Returns an invariant that is checked when the recovery phase of an execution is over. For scenarios with {@code
     * recoversWithin}. Executions in which a client sent a command before all nodes were started are not checked.
     *
     * @param broken returns the violation, or null if the property holds
     */
    public static Invariant eventually(String id, Function<Cluster, Violation> broken) {
        return eventually(id, () -> broken::apply);
    }

    /** Returns an invariant that is checked when the recovery phase is over, and depends on the execution's history. */
    public static Invariant eventually(String id, Supplier<RecoveryPhaseMonitor> property) {
        return new Eventually(id, property);
    }

    /**
     * Returns {@code no-leaks}: when the recovery phase is over, no node has more than the allowed number of {@link
     * Leftover}s from one origin.
     */
    public static Invariant noLeaks(int allowed) {
        return eventually(NoLeaks.ID, () -> new NoLeaks(allowed));
    }

    /** Returns a liveness property that must become true within the given time after faults have stopped. */
    public static Invariant within(Duration deadline, Invariant property) {
        return new WithDeadline(property, deadline);
    }

    /** Returns a target's invariants, followed by any missing invariants from {@link #all}. */
    public static List<Invariant> addedTo(List<Invariant> own) {
        List<String> ids = own.stream().map(Invariant::id).toList();
        return Stream.concat(own.stream(), all().stream().filter(general -> !ids.contains(general.id()))).toList();
    }
}
