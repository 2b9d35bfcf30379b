package dev.heddle.akka.actor;

import akka.actor.AbstractActor;
import akka.actor.Actor;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.internal.adapter.PropsAdapter$;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.akka.internal.PersistentActors;
import dev.heddle.system.reflection.Internals;
import java.util.function.Supplier;

/** Access to typed actors. Akka Typed may be missing from the classpath. */
public final class TypedActors {
    private static final String BEHAVIOR = "akka.actor.typed.Behavior";
    private static final String ADAPTER = "akka.actor.typed.internal.adapter.ActorAdapter";
    private static final String INTERCEPTOR = "akka.actor.typed.internal.InterceptorImpl";

    private TypedActors() {}

    /** Returns true for the class of a typed actor's behavior. */
    public static boolean isBehavior(Class<?> type) {
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            if (c.getName().equals(BEHAVIOR)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the {@code Props} of a typed actor, like {@code Adapter.props} of Akka's Java API. That method takes a
     * different interface in Pekko 2.0, and its Scala counterpart wraps a second supervisor around the actor's own.
     */
    public static Props props(Supplier<Object> behavior) {
        return PropsAdapter$.MODULE$.apply(
                () -> Behaviors.supervise((Behavior<?>) behavior.get()).onFailure(SupervisorStrategy.stop()),
                akka.actor.typed.Props.empty(), /* rethrowTypedFailure= */ false);
    }

    /**
     * Returns the object that holds an actor's state: a classic actor itself, or a typed actor's persistent state or
     * current behavior.
     */
    public static Object instance(Actor actor) {
        Object behavior = behavior(actor);
        return behavior == actor ? actor : PersistentActors.state(behavior);
    }

    /** Returns the current behavior of a typed actor, or the actor itself. */
    public static Object behavior(Actor actor) {
        if (actor instanceof AbstractActor || !actor.getClass().getName().equals(ADAPTER)) {
            return actor;
        }
        Object behavior = Internals.read(actor, "akka$actor$typed$internal$adapter$ActorAdapter$$behavior");
        while (behavior.getClass().getName().equals(INTERCEPTOR)) {
            behavior = Internals.read(behavior, "nestedBehavior");
        }
        return behavior;
    }
}
