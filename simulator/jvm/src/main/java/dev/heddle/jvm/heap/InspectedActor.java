package dev.heddle.jvm.heap;

import java.util.List;

/** An actor as its adapter shows it to the {@link Heap}. No method may change anything. */
public interface InspectedActor {
    /** Returns the actor's name in schedules. */
    String name();

    /** Returns the objects that hold the actor's state, or none if it has stopped. */
    List<Object> state();

    /** Returns true if an object is a local or remote reference to this incarnation of the actor. */
    boolean isReferredToBy(Object reference);
}
