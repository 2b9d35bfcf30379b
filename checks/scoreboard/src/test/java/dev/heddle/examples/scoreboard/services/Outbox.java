package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A relay polls an outbox. If it deletes an entry before it publishes it, a crash between these calls loses it. */
final class Outbox {
    private static final long NONE = -1;

    public interface Backend {
        CompletionStage<Boolean> insert(long entry);

        CompletionStage<Long> oldest();

        CompletionStage<Boolean> delete(long entry);

        CompletionStage<Boolean> publish(long entry);

        Set<Long> unpublished();
    }

    static final class MemoryBackend implements Backend {
        private final TreeSet<Long> outbox = new TreeSet<>();
        private final Set<Long> unpublished = new TreeSet<>();

        @Override
        public CompletionStage<Boolean> insert(long entry) {
            unpublished.add(entry);
            return CompletableFuture.completedFuture(outbox.add(entry));
        }

        @Override
        public CompletionStage<Long> oldest() {
            return CompletableFuture.completedFuture(outbox.isEmpty() ? NONE : outbox.first());
        }

        @Override
        public CompletionStage<Boolean> delete(long entry) {
            return CompletableFuture.completedFuture(outbox.remove(entry));
        }

        @Override
        public CompletionStage<Boolean> publish(long entry) {
            return CompletableFuture.completedFuture(unpublished.remove(entry));
        }

        @Override
        public Set<Long> unpublished() {
            return unpublished;
        }
    }

    private static void relay(Backend backend, boolean deletesFirst) throws InterruptedException {
        Responder.start(backend::insert);
        while (true) {
            long entry = backend.oldest().toCompletableFuture().join();
            if (entry == NONE) {
                Thread.sleep(1000);
            } else if (deletesFirst) {
                backend.delete(entry).thenCompose(done -> backend.publish(entry)).toCompletableFuture().join();
            } else {
                backend.publish(entry).thenCompose(done -> backend.delete(entry)).toCompletableFuture().join();
            }
        }
    }

    static Scenario scenario(Setup setup) {
        boolean deletesFirst = setup.bug("deletes-first", "an entry is deleted before it is published");
        var backend = Scenario.fake(Backend.class, MemoryBackend::new);
        return Scenario.processes(1, () -> relay(backend.client(), deletesFirst))
                .uses(backend)
                .clientsSend(Responder.PATH, rng -> new Responder.Request(rng.number()))
                .maxCommands(4)
                .eventually("all-published", Duration.ofSeconds(30), s -> s.of(backend).unpublished().isEmpty())
                .tolerates(Fault.CRASH);
    }
}
