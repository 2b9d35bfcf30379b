package dev.heddle.requests.httpfile;

import dev.heddle.api.HttpReply;
import java.util.Map;
import java.util.Optional;

/** A place in a request that was sent, or in its reply, from which a later request takes a value. */
sealed interface ExchangeValue {
    Optional<String> read(ResolvedRequest sent, HttpReply reply);

    /** The two messages of an exchange. */
    enum MessageSide {
        REQUEST, RESPONSE;

        private String body(ResolvedRequest sent, HttpReply reply) {
            return this == REQUEST ? sent.body() : reply.body();
        }
    }

    /** A body exactly as it was sent. */
    record WholeBody(MessageSide side) implements ExchangeValue {
        @Override
        public Optional<String> read(ResolvedRequest sent, HttpReply reply) {
            return Optional.of(side.body(sent, reply));
        }
    }

    /** A value in a JSON body. */
    record InBody(MessageSide side, BodyPath path) implements ExchangeValue {
        @Override
        public Optional<String> read(ResolvedRequest sent, HttpReply reply) {
            return path.read(side.body(sent, reply));
        }
    }

    /** The value of a header. */
    record InHeader(MessageSide side, String name) implements ExchangeValue {
        @Override
        public Optional<String> read(ResolvedRequest sent, HttpReply reply) {
            Map<String, String> headers = side == MessageSide.REQUEST ? sent.headers() : reply.headers();
            return headers.entrySet().stream().filter(header -> header.getKey().equalsIgnoreCase(name))
                    .map(Map.Entry::getValue).findFirst();
        }
    }
}
