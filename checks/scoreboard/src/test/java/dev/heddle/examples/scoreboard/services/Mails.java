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
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;

/** Several senders offer mails to one stream with backpressure, which by default allows only one waiting offer. */
final class Mails {
    record Mail(long id) {}

    record Accepted(long id) {}

    record Failed(String reason) {}

    public interface Broker {
        CompletionStage<Boolean> publish(long mail);
    }

    static final class Spool extends AbstractActor {
        private final SourceQueueWithComplete<Mail> queue;

        Spool(Broker broker, int waitingOffers) {
            queue = Source.<Mail>queue(10, OverflowStrategy.backpressure(), waitingOffers)
                    .mapAsync(1, mail -> broker.publish(mail.id()))
                    .to(Sink.ignore())
                    .run(Materializer.createMaterializer(getContext()));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Mail.class, mail -> {
                CompletionStage<Object> reply = queue.offer(mail)
                        .handle((result, e) -> e == null ? new Accepted(mail.id()) : new Failed(e.getMessage()));
                Patterns.pipe(reply, getContext().getDispatcher()).to(getSender());
            }).build();
        }
    }

    static Scenario scenario(Setup setup) {
        int waitingOffers = setup.bug("one-offer", "only one offer may wait") ? 1 : 1000;
        var broker = Scenario.fake(Broker.class, () -> mail -> CompletableFuture.completedFuture(true));
        var spool = Actors.node("spool", n -> new Spool(n.use(broker), waitingOffers));
        return Scenario.of(spool)
                .clientsSend(spool, rng -> new Mail(rng.number()))
                .always("mails-are-accepted", s -> s.replies(Failed.class).isEmpty())
                .check(Property.repliesToEachCommand(Duration.ofMinutes(1)))
                .tolerates(Fault.SLOW_SERVICE);
    }
}
