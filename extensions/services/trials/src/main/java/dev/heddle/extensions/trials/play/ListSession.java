package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The client that sends a scenario's list of requests in one execution, and the data that these requests can change.
 * A request is named by its command. Operations are numbered as in {@link World#clients}.
 */
public interface ListSession {
    /** The part of a system that has a session for each execution. */
    interface Source {
        ListSession session();
    }

    /** Returns false if a request needs a value that no reply has supplied. */
    boolean canSend(String command);

    /**
     * Prepares for the next command. Its reply has no effect on later requests until it is {@linkplain #capture
     * captured}.
     *
     * @param valueSeed the seed of the command's unique values
     */
    void prepare(long valueSeed);

    /** Takes the ids, tokens and cookies from the reply to an operation. */
    void capture(int operation);

    /** Forgets all replies, and uses new unique values from now on. */
    void startOver();

    /** Returns the bodies of the listed requests, without the values of their variables. */
    List<String> bodies();

    /** Returns the wall-clock time at which the execution began. */
    Instant beginning();

    /** Returns the facts in a reply, with marks for their {@linkplain #withMarkedUniqueValues unique values}. */
    List<Fact> factsOf(FactSource request, Reply reply);

    /** Returns the committed rows, the stored events, and the calls that partners have received. */
    List<Fact> keptFacts();

    /** Returns the method of each call with which a request has got a value from a fake that never changes. */
    List<String> stubCalls(ClientRequest request);

    /** Returns the state of the application's actors. */
    List<Fact> actorFacts();

    /** Returns an outcome in which a mark stands for each of the unique values that have been sent. */
    Observation withMarkedUniqueValues(Observation outcome);

    /** Returns the fields that the scenario ignores and the calls that are left out, as far as they have occurred. */
    List<Leniency> leniencies();

    /** Returns the bodies that change one field each of what a completed operation has edited. */
    List<String> singleFieldEdits(int operation);

    /**
     * Saves the {@link #keptFacts} and the client's variables. Returns the action that restores them, which returns
     * false if it fails, or empty if some of the data cannot be restored.
     */
    Optional<BooleanSupplier> checkpoint();

    /** Makes each sequence of each database skip some values. */
    void advanceSequences();
}
