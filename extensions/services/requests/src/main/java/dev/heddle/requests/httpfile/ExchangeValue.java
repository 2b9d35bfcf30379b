package dev.heddle.requests.httpfile;

import dev.heddle.api.HttpReply;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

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

    /** A group in the first match of a regular expression, such as a cookie or a hidden field of a page. */
    record MatchedGroup(ExchangeValue text, String regex, int group) implements ExchangeValue {
        @Override
        public Optional<String> read(ResolvedRequest sent, HttpReply reply) {
            return text.read(sent, reply).flatMap(value -> Pattern.compile(regex).matcher(value).results().findFirst())
                    .map(match -> match.group(group));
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
