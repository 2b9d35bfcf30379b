package dev.heddle.examples.guarantees;

import com.typesafe.config.ConfigFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.typed.PublishedEvent;
import org.apache.pekko.persistence.typed.ReplicaId;
import org.apache.pekko.persistence.typed.ReplicationId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcing;
import org.apache.pekko.persistence.typed.javadsl.ReplicationContext;
import org.h2.api.Trigger;

/**
 * Shows without Heddle that replicas of an event-sourced counter lose events; see docs/upstream/pekko-replicas.md. The
 * argument is {@code failed-write}, {@code direct} or {@code control}.
 */
public final class DivergingReplicas extends ReplicatedEventSourcedBehavior<String, String, Integer> {
    private static final String URL = "jdbc:h2:mem:journal;DATABASE_TO_UPPER=false;DB_CLOSE_DELAY=-1";
    private static final String CONFIG = """
            pekko.actor.provider = local
            pekko-persistence-jdbc.shared-databases.slick {
              profile = "slick.jdbc.H2Profile$"
              db { url = "%s", driver = org.h2.Driver }
            }
            jdbc-journal.use-shared-db = slick
            jdbc-read-journal.use-shared-db = slick
            jdbc-snapshot-store.use-shared-db = slick""".formatted(URL);
    private static final List<ReplicaId> REPLICAS = List.of(new ReplicaId("A"), new ReplicaId("B"), new ReplicaId("C"));
    private static final String SHOW = "show";
    private static final int BURSTS = 150;
    private static final int EVENTS_PER_BURST = 10;

    private final boolean publishes;

    private DivergingReplicas(ReplicationContext context, boolean publishes) {
        super(context, Optional.of(
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1)));
        this.publishes = publishes;
    }

    public static void main(String[] arguments) throws Exception {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "replicas",
                ConfigFactory.load(ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.defaultApplication())));
        SchemaUtils.createIfNotExists(system).toCompletableFuture().get();
        List<ActorRef<String>> replicas =
                REPLICAS.stream().map(id -> start(system, id, arguments[0].equals("direct"))).toList();
        if (arguments[0].equals("failed-write")) {
            failOneWrite();
            List.of("1", "2", "3", "4").forEach(replicas.get(0)::tell);
        } else {
            sendBursts(replicas);
        }
        Thread.sleep(25_000);
        replicas.forEach(replica -> replica.tell(SHOW));
        Thread.sleep(2_000);
        Runtime.getRuntime().halt(0);
    }

    private static ActorRef<String> start(ActorSystem<?> system, ReplicaId id, boolean publishes) {
        ActorRef<String> replica = system.systemActorOf(
                ReplicatedEventSourcing.commonJournalConfig(new ReplicationId("counter", "only", id),
                        Set.copyOf(REPLICAS), JdbcReadJournal.Identifier(),
                        context -> new DivergingReplicas(context, publishes)),
                id.id(), Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(PublishedEvent.class, replica.unsafeUpcast()));
        return replica;
    }

    private static void sendBursts(List<ActorRef<String>> replicas) throws InterruptedException {
        Random random = new Random(1);
        for (int burst = 0; burst < BURSTS; burst++) {
            ActorRef<String> replica = replicas.get(random.nextInt(replicas.size()));
            for (int event = 0; event < EVENTS_PER_BURST; event++) {
                replica.tell("count");
                Thread.sleep(random.nextInt(20));
            }
        }
    }

    private static void failOneWrite() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TRIGGER once BEFORE INSERT ON event_journal FOR EACH ROW CALL '"
                    + SecondWriteFails.class.getName() + "'");
        }
    }

    /** A trigger that rejects the second event of the replica B, once. */
    public static final class SecondWriteFails implements Trigger {
        private static final AtomicInteger WRITES = new AtomicInteger();

        @Override
        public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
            if (Arrays.asList(newRow).contains("counter|only|B") && WRITES.incrementAndGet() == 2) {
                throw new SQLException("the disk is full");
            }
        }
    }

    @Override
    public boolean withEventPublishing() {
        return publishes;
    }

    @Override
    public Integer emptyState() {
        return 0;
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
        return (count, command) -> {
            if (!command.equals(SHOW)) {
                return Effect().persist(command);
            }
            System.out.println(getReplicationContext().replicaId().id() + " has " + count + " events");
            return Effect().none();
        };
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
        return (count, event) -> count + 1;
    }
}
