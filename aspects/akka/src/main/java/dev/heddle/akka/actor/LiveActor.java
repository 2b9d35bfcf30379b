package dev.heddle.akka.actor;

import akka.actor.InternalActorRef;
import akka.actor.Props;
import akka.actor.StashSupport;
import dev.heddle.harness.world.Census;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.Optional;

/** An actor that is tracked for leak detection. */
record LiveActor(InternalActorRef ref) implements Census.Item {

    /** Records an actor that the running code has created. */
    static void track(InternalActorRef ref, Props props, SimulatedProcess process) {
        process.track(kindOf(props.actorClass()), new LiveActor(ref));
    }

    private static String kindOf(Class<?> type) {
        if (type.getName().startsWith("akka.stream.")) {
            return "streams";
        }
        if (type.getName().startsWith("akka.") || type.isAnonymousClass()) {
            return "actors";
        }
        return type.getSimpleName() + " actors";
    }

    @Override
    public boolean exists() {
        return !ref.isTerminated();
    }

    /**
     * Counts the messages in the mailbox and in a classic actor's stash. The stash of a typed actor is always bounded.
     */
    @Override
    public int backlog() {
        return identity().filter(ActorIdentity::isApplication).map(ActorIdentity::cell)
                .map(cell -> cell.numberOfMessages() + (cell.actor() instanceof StashSupport stash
                        ? stash.akka$actor$StashSupport$$theStash().length()
                        : 0))
                .orElse(0);
    }

    private Optional<ActorIdentity> identity() {
        return Optional.ofNullable((ControlledCell) ActorHost.cellOf(ref)).map(ControlledCell::scheduledMailbox)
                .map(ScheduledMailbox::actor);
    }
}
