package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Added;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Read;
import dev.heddle.examples.guarantees.Wire.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.ReplicatedEntity;
import org.apache.pekko.cluster.sharding.typed.ReplicatedEntityProvider;
import org.apache.pekko.cluster.sharding.typed.ReplicatedSharding;
import org.apache.pekko.cluster.sharding.typed.ReplicatedShardingExtension;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.typed.ReplicaId;
import org.apache.pekko.persistence.typed.ReplicationId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcing;
import org.apache.pekko.persistence.typed.javadsl.ReplicationContext;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * Each replica of replicated event sourcing applies each event of every replica exactly once. The replicas are sharded,
 * and replicate both directly and through the journal.
 */
public final class Replicas extends ReplicatedEventSourcedBehavior<Request, Added, Numbers> {
    private static final Set<ReplicaId> ALL =
            Set.copyOf(Clusters.HOSTS.stream().map(ReplicaId::new).toList());

    private final RetentionCriteria retention;

    private Replicas(ReplicationContext context, RetentionCriteria retention) {
        super(context, Optional.of(
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1)));
        this.retention = retention;
    }

    static Scenario scenario(Setup setup) {
        int period = Integer.parseInt(setup.option("snapshot-every", "N", "the events between snapshots", "5"));
        return Clusters.serving(ClientWorkload.set(),
                system -> start(system, RetentionCriteria.snapshotEvery(period, 2)));
    }

    private static ActorRef<Request> start(ActorSystem<?> system, RetentionCriteria retention) {
        ReplicatedSharding<Request> sharding = ReplicatedShardingExtension.get(system)
                .init(ReplicatedEntityProvider.create(Request.class, "Replicas", ALL,
                        (key, replica) -> ReplicatedEntity.create(replica, Entity.of(key,
                                entity -> create(ReplicationId.fromString(entity.getEntityId()), retention)))));
        ReplicaId own = new ReplicaId(Clusters.hostOf(system));
        return Clusters.front(system, request -> sharding.getEntityRefsFor("only").get(own).tell(request));
    }

    private static Behavior<Request> create(ReplicationId id, RetentionCriteria retention) {
        return ReplicatedEventSourcing.commonJournalConfig(id, ALL, JdbcReadJournal.Identifier(),
                context -> new Replicas(context, retention));
    }

    @Override
    public boolean withEventPublishing() {
        return true;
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

    /** Negates a number that is applied again. The workload reports it as invented. */
    @Override
    public EventHandler<Numbers, Added> eventHandler() {
        return (numbers, added) -> numbers
                .plus(numbers.all().contains(added.number()) ? -added.number() : added.number());
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return retention;
    }
}
