package dev.heddle.examples.bugs;

import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.akka.Actors.cluster;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.DistributedData;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.Replicator;
import akka.pattern.Patterns;
import dev.heddle.api.Fault;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.function.Function;

/**
 * The entries that a node has added to a replicated map vanish some minutes after the node has left.
 *
 * <p>The leader prunes the node by adding its entries again. If the delta of a later update reaches another replica
 * before gossip does, that replica takes them for removed.
 */
final class PrunedEntries extends AbstractActor {
    private static final Key<LWWMap<Integer, String>> GUESTS = LWWMapKey.create("guests");
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** The size of the cluster. A write to fewer members may be lost when they shut down. */
    private static final int NODES = 3;

    private final DistributedData data = DistributedData.get(getContext().getSystem());

    record Invite(int guest) {}

    record IsInvited(int guest) {}

    private PrunedEntries() {}

    static Scenario scenario() {
        return cluster(NODES,
                system -> system.classicSystem().actorOf(Props.create(PrunedEntries.class, PrunedEntries::new), "list"))
                .config("akka.cluster.distributed-data.durable.keys = [guests]")
                .clientsSend(rng -> new Invite(rng.number()))
                .tolerates(Fault.SHUTDOWN)
                .check(acknowledgedCommandsSurvive(Duration.ofMinutes(1),
                        ReadBack.after(Invite.class, String.class, "invited"::equals,
                                (invite, reply, client) -> new ReadBack(new IsInvited(invite.guest), "yes"::equals))));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(Invite.class, this::invite).match(IsInvited.class, this::lookUp).build();
    }

    private void invite(Invite invite) {
        int up = 0;
        for (var member : Cluster.get(getContext().getSystem()).state().getMembers()) {
            up += member.status() == MemberStatus.up() ? 1 : 0;
        }
        if (up < NODES) {
            getSender().tell("try again", getSelf());
            return;
        }
        ask(new Replicator.Update<>(GUESTS, LWWMap.create(), new Replicator.WriteAll(TIMEOUT),
                guests -> guests.put(data.selfUniqueAddress(), invite.guest, "")),
                result -> result instanceof Replicator.UpdateSuccess ? "invited" : "try again");
    }

    private void lookUp(IsInvited query) {
        ask(new Replicator.Get<>(GUESTS, new Replicator.ReadAll(TIMEOUT)), result -> {
            boolean isFound = result instanceof Replicator.GetSuccess<?> found
                    && found.get(GUESTS).contains(query.guest);
            return isFound ? "yes" : "no";
        });
    }

    private void ask(Object request, Function<Object, String> reply) {
        ActorRef client = getSender();
        Patterns.pipe(Patterns.ask(data.replicator(), request, TIMEOUT.multipliedBy(2)).thenApply(reply),
                getContext().getDispatcher()).to(client);
    }
}
