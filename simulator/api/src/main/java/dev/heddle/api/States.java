package dev.heddle.api;

import java.util.List;
import java.util.concurrent.Callable;

/**
 * The states of all nodes after a step, as seen by a property. A violation shows the values that were read. Reading
 * a node that is down aborts the evaluation of the property, so the call does not return.
 */
public interface States {
    /** Returns the state of an actor node: the actor itself, or the value that its {@code state} method reads. */
    <S> S of(NodeSpec<S> node);

    /** Returns the state of a simulated service, or the fake for one. */
    <S> S of(Service<S> service);

    /** Returns the value of a possibly private field in a node's actor. The search aborts if there is no such field. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // It saves each property a cast.
    <T> T field(NodeSpec.Actor<?> node, String name);

    /** Returns true if the node is up and its actor has not stopped. */
    boolean isUp(NodeSpec<?> node);

    /** Returns the number of times that a node has crashed and restarted. */
    int crashes(NodeSpec.Actor<?> node);

    /**
     * Returns the running actors, or states of persistent actors, of this type on all nodes. A {@link Program} has
     * its own classes, so its actors are found by type name. They always count toward the size of the list.
     * Reading such an element returns a copy, and aborts the search if the element is not a value object with the same
     * fields on both classpaths.
     */
    <T> List<T> all(Class<T> type);

    /**
     * Returns the replies of the given type that clients have received so far, oldest first. They are the objects that
     * the application sent. A reply that has since been modified, or that comes from another classpath, is copied; the
     * search aborts if that is impossible. A property that never finds such a reply is vacuous, unless it only
     * tests the list with {@code isEmpty}.
     */
    <T> List<T> replies(Class<T> type);

    /**
     * Runs code that reads a node's simulated files, for example with {@code Files.readString}, and returns its result.
     * Elsewhere, a property sees the real files. The search aborts if the code throws.
     */
    <T> T withFilesOf(String node, Callable<T> code);
}
