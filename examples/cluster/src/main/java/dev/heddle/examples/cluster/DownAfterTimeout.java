package dev.heddle.examples.cluster;

import java.time.Duration;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.DowningProvider;
import org.apache.pekko.cluster.Member;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * A deliberately unsafe downing provider that downs members that are still unreachable after five seconds. During a
 * partition, both sides down each other and keep running.
 */
public final class DownAfterTimeout extends DowningProvider {
    public DownAfterTimeout(ActorSystem system) {}

    @Override
    public FiniteDuration downRemovalMargin() {
        return FiniteDuration.Zero();
    }

    @Override
    public Option<Props> downingActorProps() {
        return Option.apply(Props.create(Remover.class, Remover::new));
    }

    private static final class Remover extends AbstractActor {
        private final Cluster cluster = Cluster.get(getContext().getSystem());

        @Override
        public void preStart() {
            cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), ClusterEvent.UnreachableMember.class);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(ClusterEvent.UnreachableMember.class, event -> getContext().getSystem().scheduler()
                            .scheduleOnce(Duration.ofSeconds(5), getSelf(), event.member(),
                                    getContext().getDispatcher(), getSelf()))
                    .match(Member.class, this::removeIfStillUnreachable)
                    .build();
        }

        private void removeIfStillUnreachable(Member member) {
            if (cluster.state().getUnreachable().contains(member)) {
                cluster.down(member.address());
            }
        }
    }
}
