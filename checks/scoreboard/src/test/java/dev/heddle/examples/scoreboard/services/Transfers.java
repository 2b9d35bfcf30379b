package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A transfer is a debit and a credit. Only a crash in the millisecond between these calls loses money. */
final class Transfers {
    public interface Bank {
        /** Changes two accounts in one transaction. */
        CompletionStage<Boolean> book(int debit, int credit);

        int inTransit();
    }

    static final class MemoryBank implements Bank {
        private int inTransit;

        @Override
        public CompletionStage<Boolean> book(int debit, int credit) {
            inTransit += debit - credit;
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public int inTransit() {
            return inTransit;
        }
    }

    private static void start(Bank bank, boolean twoCalls) {
        Responder
                .start(number -> twoCalls ? bank.book(10, 0).thenCompose(done -> bank.book(0, 10)) : bank.book(10, 10));
    }

    static Scenario scenario(Setup setup) {
        boolean twoCalls = setup.bug("no-transaction", "the debit and the credit are separate transactions");
        var bank = Scenario.fake(Bank.class, MemoryBank::new);
        return Scenario.processes(1, () -> start(bank.client(), twoCalls))
                .uses(bank)
                .clientsSend(Responder.PATH, rng -> new Responder.Request(rng.number()))
                .maxCommands(4)
                .eventually("money-arrives", Duration.ofSeconds(30), s -> s.of(bank).inTransit() == 0)
                .tolerates(Fault.CRASH);
    }
}
