package dev.heddle.examples.guarantees;

import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages, events and states of all scenarios, which Jackson serializes. */
public interface Wire {
    /** An operation of a list or a set. */
    sealed interface Request extends Wire {
        ActorRef<Numbers> replyTo();
    }

    record Add(int number, ActorRef<Numbers> replyTo) implements Request {}

    record Read(ActorRef<Numbers> replyTo) implements Request {}

    record Added(int number) implements Wire {}

    /** The state of a list or a set, and the reply to each request. */
    record Numbers(List<Integer> all) implements Wire {
        static final Numbers NONE = new Numbers(List.of());

        Numbers plus(int number) {
            return new Numbers(Stream.concat(all.stream(), Stream.of(number)).toList());
        }
    }
}
