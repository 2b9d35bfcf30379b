package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.LossLimit;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A configured system under test, which each worker opens once. */
public interface Target {
    /** Returns the names of the nodes. */
    List<String> nodes();

    /** Returns the largest group of the application's nodes whose names differ only in a trailing number. */
    default List<String> replicas() {
        return CallId.largestGroupOfReplicas(nodes());
    }

    /** Returns the invariants that are checked by default. */
    List<Invariant> invariants();

    /** Returns the invariants that are checked only if the user selects them. */
    default List<Invariant> optionalInvariants() {
        return List.of();
    }

    /** Returns the default and optional invariants with these ids. */
    default List<Invariant> invariants(Collection<String> ids) {
        return Stream.concat(invariants().stream(), optionalInvariants().stream())
                .filter(invariant -> ids.contains(invariant.id()))
                .toList();
    }

    /** Returns the client commands. By default there are none. */
    default Workload workload() {
        return Workload.NONE;
    }

    /**
     * Returns true if the system is active without commands, like a cluster whose nodes constantly exchange messages.
     */
    default boolean needsNoCommands() {
        return false;
    }

    /** Returns the processes and clients for which a pass needs evidence, and the waivers. */
    default Declarations declarations() {
        return Declarations.NONE;
    }

    /** Returns the signatures of the failures and questions that the target itself accepts. */
    default List<String> accepted() {
        return List.of();
    }

    /** Returns the number of clients. */
    default int clients() {
        return 1;
    }

    /** Returns the faults that the target claims to tolerate on its network. By default there are none. */
    default Set<FaultKind> faults() {
        return Set.of();
    }

    /** Returns the settings that control how those faults apply to servers. */
    default ServerFaults serverFaults() {
        return ServerFaults.DEFAULT;
    }

    /** Returns the limits that no execution may exceed, because the system loses data beyond them by design. */
    default List<LossLimit> lossLimits() {
        return List.of();
    }

    /** Returns the default settings for fuzzing. */
    default Preferences preferences() {
        return Preferences.DEFAULT;
    }

    /**
     * Returns the simulated time, in milliseconds, within which the target recovers after all faults have ended, or 0
     * if it makes no such claim. Some executions end with a recovery phase of this length.
     */
    default int recoveryMillis() {
        return 0;
    }

    /**
     * Returns the condition under which the system is ready for commands and faults, for one execution. Returns nothing
     * if the system is ready from the beginning.
     */
    default Optional<Predicate<Cluster>> newReadiness() {
        return Optional.empty();
    }

    /** Returns the judges that the target's extensions add to a coordinator. */
    default List<Judge> newJudges(Coordinator coordinator) {
        return List.of();
    }

    /** Opens a new system in {@code world}. It runs only on the calling thread. */
    TargetSystem open(World world);

    /** Returns the limit on an execution's commands on which properties may rely, or {@link Integer#MAX_VALUE}. */
    default int maxCommands() {
        return preferences().commands() < 0 ? Integer.MAX_VALUE : preferences().commands();
    }
}
