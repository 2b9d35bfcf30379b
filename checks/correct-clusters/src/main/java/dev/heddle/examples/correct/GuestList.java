package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import dev.heddle.api.pekko.Actors;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;

/** A set in distributed data, to which every node adds. */
public final class GuestList {
    private static final Key<ORSet<String>> GUESTS = ORSetKey.create("guests");

    private GuestList() {}

    private sealed interface Command {}

    private record Invite(String guest, ActorRef<String> replyTo) implements Command {}

    private record Updated(ActorRef<String> replyTo) implements Command {}

    private static Behavior<Command> host() {
        return Behaviors.setup(context -> DistributedData.<Command, ORSet<String>>withReplicatorMessageAdapter(data -> {
            SelfUniqueAddress node = DistributedData.get(context.getSystem()).selfUniqueAddress();
            return Behaviors.receiveMessage(command -> {
                if (command instanceof Invite invite) {
                    data.askUpdate(replyTo -> new Replicator.Update<>(GUESTS, ORSet.create(), Replicator.writeLocal(),
                            replyTo, guests -> guests.add(node, invite.guest())),
                            response -> new Updated(invite.replyTo()));
                } else if (command instanceof Updated updated) {
                    updated.replyTo().tell("invited");
                }
                return Behaviors.same();
            });
        }));
    }

    static Scenario scenario() {
        return cluster(3, system -> system.systemActorOf(host(), "host", Props.empty()))
                .clientsAsk((rng, client) -> new Invite("guest" + rng.number(), typedRef(client)))
                .eventually("data-converges", Duration.ofMinutes(2), Actors::dataConverges)
                .check(staysAvailable(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
