package dev.heddle.akka.internal;

import akka.actor.Actor;
import akka.actor.ActorSystem;
import akka.persistence.Eventsourced;
import akka.persistence.Persistence;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Field;
import scala.Product;

/** Access to the state of persistent actors. The Akka Persistence library may be missing from the classpath. */
public final class PersistentActors {
    private static final String TYPED = "akka.persistence.typed.";
    private static final String RUNNING = "Running$RunningState";
    /** The field that holds the previous state while new events are being persisted. */
    private static final String VISIBLE = "visibleState";
    private static final boolean AVAILABLE = isAvailable();

    private PersistentActors() {}

    private static boolean isAvailable() {
        try {
            Class.forName("akka.persistence.Eventsourced", false, PersistentActors.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Starts Akka Persistence eagerly. Starting it during an execution would prevent reuse of the actor system. */
    public static ActorSystem prepare(ActorSystem system) {
        if (AVAILABLE) {
            Persistence.get(system);
        }
        return system;
    }

    /** Returns the state that a typed behavior has stored, or the behavior itself if it stores none. */
    public static Object state(Object behavior) {
        Field state = stateField(behavior);
        if (state == null) {
            return behavior;
        }
        Object stored = ((Product) Internals.read(behavior, state.getName())).productElement(1);
        return stored == null ? behavior : stored;
    }

    /**
     * Returns the sequence number or revision of an actor's state, or -1 if the actor is not persistent, is recovering
     * or is storing a change.
     *
     * @param behavior the actor's behavior, or the actor itself if it is not typed
     */
    public static long revision(Actor actor, Object behavior) {
        if (AVAILABLE && actor instanceof Eventsourced persistent) {
            return persistent.recoveryFinished()
                    && persistent.akka$persistence$Eventsourced$$pendingInvocations().isEmpty()
                            ? persistent.lastSequenceNr()
                            : -1;
        }
        Field state = stateField(behavior);
        return state == null || state.getName().equals(VISIBLE)
                ? -1
                : (Long) ((Product) Internals.read(behavior, state.getName())).productElement(0);
    }

    private static Field stateField(Object behavior) {
        Field found = null;
        if (behavior.getClass().getName().startsWith(TYPED)) {
            for (Field field : behavior.getClass().getDeclaredFields()) {
                if (field.getType().getName().endsWith(RUNNING) && (found == null || field.getName().equals(VISIBLE))) {
                    found = field;
                }
            }
        }
        return found;
    }
}
