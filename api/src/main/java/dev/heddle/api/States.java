package dev.heddle.api;

import java.util.List;
import java.util.concurrent.Callable;

/**
 * The states of all nodes after a step, as a property reads them. A violation shows the values that were read. Reading
 * a node that is down ends the evaluation of the property, and so does not return.
 */
public interface States {
    /** Returns the state of a node that is an actor: the actor, or the value that its {@code state} method reads. */
    <S> S of(NodeSpec<S> node);

    /** Returns the state of a simulated service, or the fake for one. */
    <S> S of(Service<S> service);

    /**
     * Returns the value of a field of a node's actor, which may be private. The search ends if there is no such field.
     */
    <T> T field(NodeSpec.Actor<?> node, String name);

    /** Returns true if the node is up and its actor has not stopped. */
    boolean isUp(NodeSpec<?> node);

    /** Returns the number of times that a node has crashed and restarted. */
    int crashes(NodeSpec.Actor<?> node);

    /**
     * Returns the running actors, or states of persistent actors, of this type on all nodes. A {@link Program} has
     * classes of its own, so its actors are found by the name of the type. They always count in the size of the list.
     * Reading such an element returns a copy, and ends the search if the element is not a value with the same fields in
     * both classpaths.
     */
    <T> List<T> all(Class<T> type);

    /**
     * Returns the replies of a type that clients have received so far, the oldest first. They are the objects that the
     * application gave. A reply that it has changed since, or that has another classpath, is copied; the search ends
     * if that is impossible. A property that never finds such a reply has checked nothing, unless it tests the list
     * with {@code isEmpty} and nothing else.
     */
    <T> List<T> replies(Class<T> type);

    /**
     * Returns the result of code that reads the simulated files of a node, as with {@code Files.readString}.
     * Elsewhere, a property sees the real files. The search ends if the code throws.
     */
    <T> T withFilesOf(String node, Callable<T> code);
}
