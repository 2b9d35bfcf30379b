package dev.heddle.jvm.race;

import dev.heddle.harness.world.delivery.Endpoint;

/** Thrown in an observer, such as a property, that needs a lock held by a suspended thread. An observer cannot wait. */
public final class LockedStateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LockedStateException(Endpoint holder) {
        super("it needs a lock that " + holder + " holds; read the state without taking that lock");
    }
}
