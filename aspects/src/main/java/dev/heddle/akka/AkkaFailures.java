package dev.heddle.akka;

import akka.actor.ActorInitializationException;
import akka.actor.ActorKilledException;
import dev.heddle.harness.world.UncontrolledBehavior;
import java.lang.reflect.InvocationTargetException;
import java.util.Set;

/** Classifies the exceptions that leave actors. */
final class AkkaFailures {
    private static final Set<String> WRAPPING_OF_TYPED = Set.of("TypedActorFailedException", "UnstashException");

    private AkkaFailures() {}

    /** Returns the original exception, without the exceptions that Akka wraps around it. */
    static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null && isWrapping(root)) {
            root = root.getCause();
        }
        return root;
    }

    /** Returns true if Akka stops an actor on purpose: by {@code Kill} or by an unhandled {@code Terminated}. */
    static boolean isMeant(Throwable thrown) {
        Throwable root = root(thrown);
        // Compare by name, because Akka Typed has a separate DeathPactException.
        return root instanceof ActorKilledException || root.getClass().getSimpleName().equals("DeathPactException");
    }

    /** Returns true if a singleton manager or shard threw the exception to restart itself after a timeout. */
    static boolean isRestart(Throwable thrown) {
        return thrown.getClass().getSimpleName().equals("ClusterSingletonManagerIsStuck")
                || String.valueOf(thrown.getMessage()).startsWith("Async write timed out after ");
    }

    /** Returns true if an actor failed before it could receive a message. */
    static boolean isStart(Throwable thrown) {
        return thrown instanceof ActorInitializationException;
    }

    private static boolean isWrapping(Throwable thrown) {
        return thrown instanceof ActorInitializationException
                || thrown instanceof InvocationTargetException
                || WRAPPING_OF_TYPED.contains(thrown.getClass().getSimpleName());
    }

    /** Creates a report of uncontrolled behavior by the running code. */
    static UncontrolledBehavior uncontrolled(String what, String remedy) {
        return new UncontrolledBehavior(what, remedy, new IllegalStateException(what));
    }
}
