package dev.heddle.examples.explanations;

import static dev.heddle.api.Scenario.fake;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithStash;
import akka.actor.Status;
import akka.pattern.Patterns;
import akka.stream.OverflowStrategy;
import akka.stream.QueueOfferResult;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceQueueWithComplete;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A publisher that offers to a queue without waiting for the last offer (sky-uk/kafka-message-scheduler#89). */
class QueueOffers {
    record Schedule(int id, int atSecond) {}
    record Trigger(int id) {}
    interface Topic {
        CompletionStage<Integer> publish(int id);
    }

    static class FakeTopic implements Topic {
        final Set<Integer> published = new TreeSet<>();
        public CompletionStage<Integer> publish(int id) {
            published.add(id);
            return CompletableFuture.completedFuture(id);
        }
    }

    static class Publisher extends AbstractActorWithStash {
        final Set<Integer> accepted = new TreeSet<>();
        private final SourceQueueWithComplete<Integer> queue;
        private final boolean eager;
        private boolean offering;

        Publisher(Topic topic, boolean eager) {
            this.eager = eager;
            queue = Source.<Integer>queue(2, OverflowStrategy.backpressure())
                    .mapAsync(1, topic::publish).to(Sink.ignore()).run(getContext().getSystem());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Schedule.class, s -> {
                accepted.add(s.id());
                Duration wait = Duration.ofMillis(s.atSecond() * 1000L - System.currentTimeMillis() % 1000);
                getContext().getSystem().scheduler().scheduleOnce(
                        wait, getSelf(), new Trigger(s.id()), getContext().getDispatcher(), getSelf());
            }).match(Trigger.class, t -> offering && !eager, t -> stash()).match(Trigger.class, t -> {
                offering = true;
                Patterns.pipe(queue.offer(t.id()), getContext().getDispatcher()).to(getSelf());
            }).match(QueueOfferResult.class, result -> {
                offering = false;
                unstashAll();
            }).match(Status.Failure.class, f -> getContext().getSystem().log().error(f.cause(), "not queued")).build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean eager = setup.bug("eager", "offers without waiting for the previous offer");
        var topic = fake(Topic.class, FakeTopic::new);
        var publisher = node("publisher", n -> new Publisher(n.use(topic), eager));
        return Scenario.of(publisher).clientsSend(publisher, rng -> new Schedule(rng.number(), rng.between(1, 3)))
                .eventually("all-published", Duration.ofSeconds(10),
                        s -> ((FakeTopic) s.of(topic)).published.equals(s.of(publisher).accepted));
    }
}
