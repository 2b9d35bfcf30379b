package dev.heddle.examples.bank;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

/** An account that tellers read and write. The balance is versioned to detect concurrent writes. */
final class Account extends AbstractBehavior<Account.Command> {
    /** A request to an account. */
    sealed interface Command {}

    /** A request for the balance. */
    record Read(ActorRef<Balance> replyTo) implements Command {}

    /**
     * A request to replace the balance.
     *
     * @param version the version of the balance from which the new one was computed
     */
    record Write(int version, int amount, ActorRef<Written> replyTo) implements Command {}

    /** The balance of an account and its version. */
    record Balance(int version, int amount) {}

    /**
     * The reply to a write.
     *
     * @param done false if another write came first
     */
    record Written(boolean done) {}

    private final boolean checksVersions;
    private Balance balance = new Balance(0, 0);

    private Account(ActorContext<Command> context, boolean checksVersions) {
        super(context);
        this.checksVersions = checksVersions;
    }

    /** @param checksVersions true if the account rejects writes based on an outdated balance */
    static Behavior<Command> create(boolean checksVersions) {
        return Behaviors.setup(context -> new Account(context, checksVersions));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Read.class, read -> {
                    read.replyTo().tell(balance);
                    return this;
                })
                .onMessage(Write.class, this::write)
                .build();
    }

    private Behavior<Command> write(Write write) {
        boolean done = write.version() == balance.version() || !checksVersions;
        if (done) {
            balance = new Balance(balance.version() + 1, write.amount());
        }
        write.replyTo().tell(new Written(done));
        return this;
    }
}
