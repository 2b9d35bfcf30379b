package dev.heddle.scenarios;

import akka.Done;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.Recovery;
import akka.persistence.SnapshotOffer;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.state.javadsl.CommandHandler;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;

/** Persistent actors, with the plugins that applications configure. */
public final class Persisting extends Cases {
    public Persisting() {
        for (String name : new String[] {"account", "memory", "files", "unserializable", "forgetful"}) {
            addProps(name, node -> Props.create(Account.class, () -> new Account(name)));
        }
        addProps("noJournal", node -> Props.create(Account.class, () -> new Account("account")));
        addProps("state", node -> Adapter.props(State::new));
    }

    @Override
    String config(String caseName) {
        return caseName.equals("noJournal") ? "" : """
                akka.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
                akka.persistence.journal.plugin = %s
                akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.local
                akka.persistence.state.plugin = test-states
                test-journal.class = com.example.JournalOfSomeDatabase
                test-states.class = com.example.StatesOfSomeDatabase
                """.formatted(switch (caseName) {
            case "memory" -> "akka.persistence.journal.inmem";
            case "files" -> "akka" + ".persistence.journal.leveldb";
            default -> "test-journal";
        });
    }

    /** Counts and persists each {@code go}. All nodes have the same persistence id. */
    static final class Account extends AbstractPersistentActor {
        private final String kind;
        private int total;

        Account(String kind) {
            this.kind = kind;
        }

        @Override
        public String persistenceId() {
            return "account";
        }

        @Override
        public Recovery recovery() {
            return kind.equals("forgetful") ? Recovery.none() : Recovery.create();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(Integer.class, change -> total += change)
                    .match(SnapshotOffer.class, offer -> total = (Integer) offer.snapshot())
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("go", go -> persist(kind.equals("unserializable") ? new Object() : 1, change -> {
                        total++;
                        answer();
                    }))
                    .matchEquals("read", read -> answer())
                    .matchEquals("persist and fail", fail -> {
                        persist(1, change -> total++);
                        throw new IllegalStateException("told to");
                    })
                    .matchEquals("snapshot", snapshot -> {
                        saveSnapshot(total);
                        deleteMessages(lastSequenceNr());
                    })
                    .matchAny(answer -> total += 0)
                    .build();
        }

        private void answer() {
            getSender().tell("total " + total, getSelf());
        }
    }

    /** Stores the number of commands. */
    static final class State extends DurableStateBehavior<Object, Integer> {
        State() {
            super(PersistenceId.ofUniqueId("state"));
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<Object, Integer> commandHandler() {
            return newCommandHandlerBuilder().forAnyState().onAnyCommand(
                    (total, command) -> Effect().persist(total + 1).thenRun(changed -> Done.getInstance()));
        }
    }
}
