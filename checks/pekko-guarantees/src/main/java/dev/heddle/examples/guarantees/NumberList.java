package dev.heddle.examples.guarantees;

import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Added;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Read;
import dev.heddle.examples.guarantees.Wire.Request;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A persistent list. It stores a number again if it gets it again, so that the workload sees duplicates. */
final class NumberList extends EventSourcedBehavior<Request, Added, Numbers> {
    static final String TAG = "numbers";

    private static final EntityTypeKey<Request> KEY = EntityTypeKey.create(Request.class, "NumberList");

    NumberList(String id) {
        super(PersistenceId.of(KEY.name(), id),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
    }

    static ActorRef<ShardingEnvelope<Request>> startSharded(ActorSystem<?> system) {
        return ClusterSharding.get(system).init(Entity.of(KEY, entity -> new NumberList(entity.getEntityId())));
    }

    @Override
    public Numbers emptyState() {
        return Numbers.NONE;
    }

    @Override
    public CommandHandler<Request, Added, Numbers> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Add.class,
                        add -> Effect().persist(new Added(add.number())).thenReply(add.replyTo(), stored -> stored))
                .onCommand(Read.class, (numbers, read) -> Effect().reply(read.replyTo(), numbers))
                .build();
    }

    @Override
    public EventHandler<Numbers, Added> eventHandler() {
        return (numbers, added) -> numbers.plus(added.number());
    }

    @Override
    public Set<String> tagsFor(Added added) {
        return Set.of(TAG);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(5, 2);
    }
}
