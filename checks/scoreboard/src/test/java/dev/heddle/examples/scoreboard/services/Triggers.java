package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.pekko.Actors;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Two asynchronous stages of a stream replace the same immutable map, so one update is lost. */
final class Triggers {
    record Submit(long id) {}

    record Job(long id, ActorRef owner) {}

    public interface Ledger {
        CompletionStage<Long> submit(long id);
    }

    @SuppressWarnings("unchecked") // Java sees raw types in the signatures of Scala's map.
    static final class Runner {
        private final boolean unlocked;
        private scala.collection.immutable.Map<Long, ActorRef> pending = new scala.collection.immutable.HashMap<>();

        Runner(boolean unlocked) {
            this.unlocked = unlocked;
        }

        BoundedSourceQueue<Job> start(Ledger ledger, Materializer materializer) {
            return Source.<Job>queue(1000).map(this::begin).async()
                    .mapAsyncUnordered(8, ledger::submit).to(Sink.foreach(this::finish)).run(materializer);
        }

        private long begin(Job job) {
            synchronized (unlocked ? new Object() : this) {
                pending = pending.updated(job.id(), job.owner());
                return job.id();
            }
        }

        private void finish(long id) {
            synchronized (unlocked ? new Object() : this) {
                var owner = pending.get(id);
                pending = pending.removed(id);
                if (owner.isDefined()) {
                    owner.get().tell("completed " + id, ActorRef.noSender());
                }
            }
        }
    }

    static final class Trigger extends AbstractActor {
        private final BoundedSourceQueue<Job> jobs;

        Trigger(Ledger ledger, boolean unlocked) {
            jobs = new Runner(unlocked).start(ledger, Materializer.createMaterializer(getContext()));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Submit.class, submit -> jobs.offer(new Job(submit.id(), getSender())))
                    .build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean unlocked = setup.bug("unlocked", "the stages share no lock");
        var ledger = Scenario.fake(Ledger.class, () -> CompletableFuture::completedFuture);
        var trigger = Actors.node("trigger", n -> new Trigger(n.use(ledger), unlocked));
        return Scenario.of(trigger)
                .clientsSend(trigger, rng -> new Submit(rng.number()))
                .check(Property.repliesToEachCommand(Duration.ofMinutes(1)))
                .tolerates(Fault.SLOW_SERVICE);
    }
}
