package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The third attempt at a refund uses a new idempotency key, so the bug occurs only after two calls are lost. */
final class Refunds {
    public interface Gateway {
        CompletionStage<Boolean> refund(long order, String key);

        boolean hasPaidTwice();
    }

    static final class MemoryGateway implements Gateway {
        private final Set<String> keys = new TreeSet<>();
        private final Set<Long> orders = new TreeSet<>();

        @Override
        public CompletionStage<Boolean> refund(long order, String key) {
            orders.add(order);
            return CompletableFuture.completedFuture(keys.add(key));
        }

        @Override
        public boolean hasPaidTwice() {
            return keys.size() > orders.size();
        }
    }

    private static void start(Gateway gateway, String lastPrefix) {
        Responder.start(order -> gateway.refund(order, "refund-" + order)
                .exceptionallyCompose(lost -> gateway.refund(order, "refund-" + order))
                .exceptionallyCompose(lost -> gateway.refund(order, lastPrefix + order)));
    }

    static Scenario scenario(Setup setup) {
        String lastPrefix = setup.bug("new-key", "the last attempt has a new key") ? "fallback-" : "refund-";
        var gateway = Scenario.fake(Gateway.class, MemoryGateway::new);
        return Scenario.processes(1, () -> start(gateway.client(), lastPrefix))
                .uses(gateway)
                .clientsSend(Responder.PATH, rng -> new Responder.Request(rng.number()))
                .maxCommands(4)
                .never("refunded-twice", s -> s.of(gateway).hasPaidTwice())
                .tolerates(Fault.CRASH, Fault.SERVICE, Fault.SLOW_SERVICE);
    }
}
