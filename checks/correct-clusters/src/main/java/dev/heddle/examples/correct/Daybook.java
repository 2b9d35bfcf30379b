package dev.heddle.examples.correct;

import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.ReadBack;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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

/** A persistent set of numbered entries, which several of the applications use. */
public final class Daybook extends EventSourcedBehavior<Daybook.Command, Daybook.Posted, Daybook.Entries> {
    static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "Daybook");
    static final String TAG = "daybook";
    static final String POSTED = "posted";

    /** A command with a string as its reply. */
    public sealed interface Command extends JsonMessage {}

    /** Adds an entry, unless it is there already. */
    public record Post(int entry, ActorRef<String> replyTo) implements Command {}

    public record Find(int entry, ActorRef<String> replyTo) implements Command {}

    public record Posted(int entry) implements JsonMessage {}

    public record Entries(List<Integer> all) implements JsonMessage {}

    Daybook(String id) {
        super(PersistenceId.of(KEY.name(), id),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
    }

    static ActorRef<ShardingEnvelope<Command>> startSharded(ActorSystem<?> system) {
        return ClusterSharding.get(system).init(Entity.of(KEY, entity -> new Daybook(entity.getEntityId())));
    }

    /** Returns a command for the sharded daybook to which its entry belongs. */
    static ShardingEnvelope<Command> addressed(int entry, Command command) {
        return new ShardingEnvelope<>("book" + entry % 5, command);
    }

    /** Returns the read-backs for sharded daybooks. */
    static ReadBack.Acknowledgements shardedReadBacks() {
        return (command, reply, client) -> {
            if (!(((ShardingEnvelope<?>) command).message() instanceof Post post)) {
                return null;
            }
            return new ReadBack(addressed(post.entry(), new Find(post.entry(), typedRef(client))), POSTED::equals);
        };
    }

    @Override
    public Entries emptyState() {
        return new Entries(List.of());
    }

    @Override
    public CommandHandler<Command, Posted, Entries> commandHandler() {
        return newCommandHandlerBuilder().forAnyState()
                .onCommand(Post.class, (entries, post) -> entries.all().contains(post.entry())
                        ? Effect().reply(post.replyTo(), POSTED)
                        : Effect().persist(new Posted(post.entry())).thenReply(post.replyTo(), next -> POSTED))
                .onCommand(Find.class, (entries, find) -> Effect().reply(find.replyTo(),
                        entries.all().contains(find.entry()) ? POSTED : "unknown"))
                .build();
    }

    @Override
    public EventHandler<Entries, Posted> eventHandler() {
        return (entries, posted) -> new Entries(
                Stream.concat(entries.all().stream(), Stream.of(posted.entry())).toList());
    }

    @Override
    public Set<String> tagsFor(Posted posted) {
        return Set.of(TAG);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(5, 2);
    }
}
