package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.random.Rng;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The commands that clients issue, as text. */
@FunctionalInterface
public interface Workload {
    /** The name of the client that sends probes during a recovery phase. The others are called c1, c2, … */
    String PROBER = "c0";

    /** A workload without commands. */
    Workload NONE = (count, rng) -> null;

    /**
     * A command that has been drawn but not yet sent.
     *
     * @param receivers accepts the names of the nodes that may receive the command
     */
    record Draw(String text, Predicate<String> receivers) {
        /** Creates a command that any node may receive. */
        public Draw(String text) {
            this(text, node -> true);
        }
    }

    /**
     * Returns the next command, or null if there are no more commands.
     *
     * @param count the number of commands issued so far
     * @param rng the strategy's generator
     */
    @Nullable
    Draw next(int count, Rng rng);

    /**
     * Returns a command that a healthy system replies to, or null. It is sent to the nodes in turn during a recovery
     * phase.
     *
     * @param count the number of probes sent so far
     */
    default @Nullable Draw probe(int count) {
        return null;
    }

    /** Returns true if clients send commands to this node. By default they send them to every node. */
    default boolean addresses(String node) {
        return true;
    }

    /** Returns true if a command that was sent to one node could certainly have been sent to another instead. */
    default boolean canRedirect(String command, String from, String to) {
        return true;
    }

    /** Returns true if clients prefer to return to a node that sent this reply, such as a leader. */
    default boolean serves(String reply) {
        return false;
    }

    /** Returns true if the commands are calls into a system that an adapter starts, such as a consensus library. */
    default boolean drivesLibrary() {
        return false;
    }

    /** Returns true if any number of commands can be checked, so that clients may send them all the time. */
    default boolean isEndless() {
        return false;
    }

    /** Returns the actions that an operator mixes with the faults. */
    default List<OperatorAction> actions() {
        return List.of();
    }

    /** Returns the requests whose serial runs are the specification of the system. */
    default RequestList requestList() {
        return RequestList.EMPTY;
    }

    /** Returns true if {@link #next} only draws from the {@link #requestList}. */
    default boolean isOnlyList() {
        return false;
    }

    /** Returns the load under which the system is also tested, if the scenario states one. */
    default Optional<StatedLoad> load() {
        return Optional.empty();
    }

    /** Returns the kinds of command, each of which must succeed for a search to pass. */
    default RequestCatalog catalog() {
        return RequestCatalog.EMPTY;
    }
}
