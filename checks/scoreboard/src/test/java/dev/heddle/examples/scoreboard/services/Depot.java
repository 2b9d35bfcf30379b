package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.pekko.Actors;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** A persistent actor that ships its parcels on a timer. The restart after a failed write cancels that timer. */
final class Depot {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    interface Command {}

    record Add(ActorRef<String> replyTo) implements Command {}

    record Ship() implements Command {}

    record Shelf(int parcels) {}

    static final class Store extends EventSourcedBehavior<Command, String, Shelf> {
        private final Runnable afterRecovery;

        Store(Runnable afterRecovery) {
            super(PersistenceId.ofUniqueId("depot"),
                    SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0.1));
            this.afterRecovery = afterRecovery;
        }

        @Override
        public Shelf emptyState() {
            return new Shelf(0);
        }

        @Override
        public CommandHandler<Command, String, Shelf> commandHandler() {
            return (shelf, command) -> {
                if (command instanceof Add add) {
                    return Effect().persist("added").thenReply(add.replyTo(), state -> "ok");
                }
                return shelf.parcels() == 0 ? Effect().none() : Effect().persist("shipped");
            };
        }

        @Override
        public EventHandler<Shelf, String> eventHandler() {
            return (shelf, event) -> new Shelf(event.equals("added") ? shelf.parcels() + 1 : 0);
        }

        @Override
        public SignalHandler<Shelf> signalHandler() {
            return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), state -> afterRecovery.run())
                    .build();
        }
    }

    private static Behavior<Command> create(boolean once) {
        return Behaviors.withTimers(timers -> {
            Runnable start = () -> timers.startTimerWithFixedDelay(new Ship(), INTERVAL);
            start.run();
            return new Store(once ? () -> {} : start);
        });
    }

    static Scenario scenario(Setup setup) {
        boolean once = setup.bug("timer-once", "the timer is not started again after a recovery");
        var depot = Actors.node("depot", n -> create(once)).state(Shelf.class, Shelf::parcels);
        return Scenario.of(depot)
                .config("pekko.persistence.journal.plugin = jdbc-journal")
                .clientsAsk(depot, (rng, client) -> new Add(Actors.typedRef(client)))
                .eventually("parcels-leave", Duration.ofMinutes(2), s -> s.of(depot) == 0)
                .check(Property.repliesAreDurable())
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }
}
