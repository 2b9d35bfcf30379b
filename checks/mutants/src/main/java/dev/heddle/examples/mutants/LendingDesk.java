package dev.heddle.examples.mutants;

import static dev.heddle.api.pekko.Actors.node;
import static dev.heddle.api.pekko.Actors.ref;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.AbstractActorWithStash;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;

/**
 * A classic actor that lends the copies of a book. It asks its child for the list of borrowers, and writes a new list
 * back. Meanwhile it stashes other changes, so the stash is its lock.
 */
public final class LendingDesk extends AbstractActorWithStash {
    record Borrow(String reader, ActorRef replyTo) {}

    record GiveBack(String reader, ActorRef replyTo) {}

    record ListBorrowers(ActorRef replyTo) {}

    record Borrowers(List<String> readers) implements Serializable {}

    record Confirmed() {}

    record TurnedDown() {}

    record Unavailable() {}

    private record Load() {}

    private record Saved() {}

    private record Finished(Object reply, ActorRef replyTo) {}

    private static final int COPIES = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Safeguards safeguards;
    private final ActorRef register;

    private LendingDesk(Safeguards safeguards) {
        this.safeguards = safeguards;
        Props props = Props.create(LoanRegister.class, () -> new LoanRegister(safeguards));
        this.register = getContext().actorOf(props, "register");
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(LendingDesk.class, setup);
        var desk = node("desk", n -> Props.create(LendingDesk.class, () -> new LendingDesk(safeguards)));
        return Scenario.of(desk)
                .commandsInOrder(desk,
                        client -> new Borrow("ann", ref(client)),
                        client -> new Borrow("bob", ref(client)),
                        client -> new ListBorrowers(ref(client)),
                        client -> new GiveBack("ann", ref(client)),
                        client -> new ListBorrowers(ref(client)))
                .tolerates(Fault.CRASH);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Borrow.class, this::borrow)
                .match(GiveBack.class, this::giveBack)
                .match(ListBorrowers.class, list -> register.tell(new Load(), list.replyTo()))
                .match(Finished.class, this::finish)
                .build();
    }

    private Receive busy() {
        return receiveBuilder().match(Finished.class, this::finish).matchAny(message -> stash()).build();
    }

    private void borrow(Borrow borrow) {
        lock("borrow-lock");
        change("borrow-reply", borrow.replyTo(), readers -> {
            if (readers.size() >= COPIES || readers.contains(borrow.reader())) {
                return Optional.empty();
            }
            List<String> more = new ArrayList<>(readers);
            more.add(borrow.reader());
            return Optional.of(more);
        });
    }

    private void giveBack(GiveBack giveBack) {
        lock("give-back-lock");
        change("give-back-reply", giveBack.replyTo(), readers -> {
            List<String> fewer = new ArrayList<>(readers);
            boolean hadCopy = fewer.remove(giveBack.reader());
            return hadCopy ? Optional.of(fewer) : Optional.empty();
        });
    }

    private void lock(String site) {
        if (safeguards.keeps(site)) {
            getContext().become(busy());
        }
    }

    /** Applies a rule, which returns the new borrowers, or nothing if the change is not allowed. */
    private void change(String site, ActorRef replyTo, Function<List<String>, Optional<List<String>>> rule) {
        CompletionStage<Finished> finished = Patterns.ask(register, new Load(), TIMEOUT)
                .thenApply(loaded -> rule.apply(((Borrowers) loaded).readers()))
                .thenCompose(readers -> save(site, readers))
                .exceptionally(timeout -> new Unavailable())
                .thenApply(reply -> new Finished(reply, replyTo));
        Patterns.pipe(finished, getContext().getDispatcher()).to(getSelf());
    }

    private CompletionStage<Object> save(String site, Optional<List<String>> readers) {
        if (readers.isEmpty()) {
            return CompletableFuture.completedFuture(new TurnedDown());
        }
        CompletionStage<Object> saved = Patterns.ask(register, new Borrowers(List.copyOf(readers.get())), TIMEOUT);
        if (safeguards.keeps(site)) {
            return saved.thenApply(acknowledgement -> new Confirmed());
        }
        return CompletableFuture.completedFuture(new Confirmed());
    }

    private void finish(Finished finished) {
        finished.replyTo().tell(finished.reply(), getSelf());
        getContext().become(createReceive());
        unstashAll();
    }

    /** The store of the list of borrowers. */
    private static final class LoanRegister extends AbstractPersistentActor {
        private final Safeguards safeguards;
        private Borrowers borrowers = new Borrowers(List.of());

        LoanRegister(Safeguards safeguards) {
            this.safeguards = safeguards;
        }

        @Override
        public String persistenceId() {
            return "loans";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().match(Borrowers.class, stored -> borrowers = stored).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Load.class, load -> getSender().tell(borrowers, getSelf()))
                    .match(Borrowers.class, this::store)
                    .build();
        }

        private void store(Borrowers changed) {
            persist(changed, stored -> borrowers = stored);
            if (safeguards.keeps("register-reply")) {
                defer(new Saved(), saved -> getSender().tell(saved, getSelf()));
            } else {
                getSender().tell(new Saved(), getSelf());
            }
        }
    }
}
