package dev.heddle.system.codec;

import akka.actor.ActorRef;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import scala.Option;
import scala.collection.immutable.Seq;

/** The commands of an application, as its author would write them. */
final class Shop {
    private Shop() {}

    sealed interface Command permits Place, Cancel, Mode {}

    record Place(int item, String note) implements Command {
        Place {
            if (item < 0) {
                throw new IllegalArgumentException("item must not be negative");
            }
        }

        @Override
        public String toString() {
            return "an order";
        }
    }

    record Cancel() implements Command {}

    enum Mode implements Command {
        ON,
        OFF {
            @Override
            public String toString() {
                return "off";
            }
        }
    }

    static class Request {
        private final long id;

        Request(long id) {
            this.id = id + 1;
        }
    }

    static final class Refund extends Request {
        private final Mode mode;
        private transient int attempts;

        Refund(long id, Mode mode) {
            super(id);
            this.mode = mode;
            attempts = 1;
        }
    }

    static final class Tick {}

    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    record Numbers(byte b, Short s, long l, Long boxed, float f, double d, char c, boolean flag) {}

    record Times(Duration timeout, UUID id, BigDecimal price, scala.concurrent.duration.FiniteDuration delay) {}

    record Lists(List<Long> list, Set<Mode> set, SortedSet<Integer> sorted, Map<String, Place> map, int[][] array) {}

    record Scala(Option<Object> option, Seq<Object> seq, scala.collection.immutable.Map<String, Long> map) {}

    record Maybe(Optional<Long> number, HashSet<String> words) {}

    record Any(Object value) {}

    record Ask(ActorRef replyTo, akka.actor.typed.ActorRef<String> typed) {}

    record Shouted(String word) {
        Shouted {
            word = word + "!";
        }
    }
}
