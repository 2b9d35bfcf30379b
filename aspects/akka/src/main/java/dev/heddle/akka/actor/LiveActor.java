package dev.heddle.akka.actor;

import akka.actor.InternalActorRef;
import akka.actor.Props;
import akka.actor.StashSupport;
import dev.heddle.harness.world.Census;
import dev.heddle.jvm.SimulatedProcess;
import java.util.Optional;

/** An actor that is tracked for leak detection. */
public record LiveActor(InternalActorRef ref, Census census) implements Census.Item {

    private static final int DEPTH_OF_TOP_LEVEL = 2;

    /** Wraps a tracked resource, such as a timer, so that it expires with the running actor. */
    public static Census.Item belonging(Census.Item item, Census census) {
        ActorIdentity owner = Activity.current().actor();
        return new Census.Item() {
            @Override
            public boolean exists() {
                return item.exists();
            }

            @Override
            public boolean expires() {
                return owner != null && !owner.cell().isTerminated()
                        && new LiveActor(owner.cell().self(), census).expires();
            }
        };
    }

    /** Records an actor that the running code has created. */
    static void track(InternalActorRef ref, Props props, SimulatedProcess process) {
        Class<?> type = props.actorClass();
        String kind = type.getName().startsWith("akka.stream.") ? "streams"
                : type.getName().startsWith("akka.") || type.isAnonymousClass() ? "actors"
                        : type.getSimpleName() + " actors";
        process.track(kind, new LiveActor(ref, process.jvm().census()));
    }

    @Override
    public boolean exists() {
        return !ref.isTerminated();
    }

    /**
     * Returns true if the actor stops together with a sharded entity, or if it or an ancestor below the top level has a
     * timeout.
     */
    @Override
    public boolean expires() {
        String path = ref.path().toStringWithoutAddress();
        boolean hasInnerParent = ref.path().elements().size() > DEPTH_OF_TOP_LEVEL + 1;
        return path.startsWith("/system/sharding/")
                || identity().filter(actor -> census.hasTimeout(actor.endpoint())).isPresent()
                || hasInnerParent && new LiveActor(ref.getParent(), census).expires();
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
