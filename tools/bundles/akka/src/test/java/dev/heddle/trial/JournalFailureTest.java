package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.pf.DeciderBuilder;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.SaveSnapshotFailure;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.Actors;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A write that a slow journal or store lets time out is no uncaught exception, however it travels. */
@Tag("long")
class JournalFailureTest {
    private static final String PLUGINS = """
            akka.persistence.journal.plugin = akka.persistence.journal.inmem
            akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.local
            akka.persistence.state.plugin = states
            states.class = example.States
            """;

    private static final class Events extends EventSourcedBehavior<String, String, Integer> {
        Events() {
            super(PersistenceId.ofUniqueId("events"));
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<String, String, Integer> commandHandler() {
            return (count, command) -> Effect().persist(command);
        }

        @Override
        public EventHandler<Integer, String> eventHandler() {
            return (count, event) -> count + 1;
        }
    }

    private static final class State extends DurableStateBehavior<String, String> {
        State() {
            super(PersistenceId.ofUniqueId("state"));
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public akka.persistence.typed.state.javadsl.CommandHandler<String, String> commandHandler() {
            return (state, command) -> Effect().persist(command);
        }
    }

    private static final class Classic extends AbstractPersistentActor {
        private final boolean throwsItsOwn;

        Classic(boolean throwsItsOwn) {
            this.throwsItsOwn = throwsItsOwn;
        }

        @Override
        public String persistenceId() {
            return "classic";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, command -> persist(command, this::saveSnapshot))
                    .match(SaveSnapshotFailure.class, failure -> fail(failure.cause())).build();
        }

        @Override
        public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
            fail(cause);
        }

        private void fail(Throwable cause) {
            boolean replaces = throwsItsOwn && cause instanceof TimeoutException;
            throw new IllegalStateException(replaces ? new TimeoutException("its own") : cause);
        }
    }

    /** Escalates each failure of its child. */
    private static final class Parent extends AbstractActor {
        private final ActorRef child;

        Parent(Props props) {
            child = getContext().actorOf(props, "child");
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return new OneForOneStrategy(DeciderBuilder.matchAny(any -> SupervisorStrategy.escalate()).build());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> child.forward(command, getContext())).build();
        }
    }

    private static Scenario below(Props child) {
        var parent = Actors.node("parent", n -> new Parent(child));
        return Scenario.of(parent).config(PLUGINS).clientsSend(parent, rng -> "add").tolerates(Fault.SLOW_SERVICE);
    }

    private static Props rethrowing(Behavior<String> child) {
        return Adapter.props(() -> Behaviors.<String>setup(context -> {
            var watched = context.spawn(child, "watched");
            context.watch(watched);
            return Behaviors.receive(String.class).onAnyMessage(command -> {
                watched.tell(command);
                return Behaviors.same();
            }).onSignal(ChildFailed.class, failed -> {
                throw new IllegalStateException(failed.cause());
            }).build();
        }));
    }

    private static Props classic(boolean throwsItsOwn) {
        return Props.create(Classic.class, () -> new Classic(throwsItsOwn));
    }

    @Test
    void aTypedChildMayStop() {
        Heddle.settings().seed(1).executions(30).fuzz(() -> below(rethrowing(new Events())));
        Heddle.settings().seed(1).executions(30).fuzz(() -> below(rethrowing(new State())));
    }

    @Test
    void aClassicActorMayRethrowTheFailureOfAWriteOrASnapshot() {
        Heddle.settings().seed(1).executions(30).fuzz(() -> below(classic(false)));
    }

    @Test
    void anotherTimeoutRemainsAFailure() {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().seed(1).executions(30).fuzz(() -> below(classic(true)))).getMessage();
        assertTrue(message.contains("no-uncaught-exception violated") && message.contains("its own"), message);
    }
}
