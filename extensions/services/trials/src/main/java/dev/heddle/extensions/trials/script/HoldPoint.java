package dev.heddle.extensions.trials.script;

import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.support.text.Escapes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A point in the handling of a request at which that request can be held up. */
public sealed interface HoldPoint {
    /** Returns the text in schedules. */
    String line();

    /** Returns a phrase such as {@code before the reply to 'n1 -> db: select from wallets'}. */
    String words();

    /** Returns true if a replay may take an actual point for this one. */
    default boolean matches(HoldPoint actual) {
        return equals(actual);
    }

    /** Parses a {@link #line}. Returns empty if the text has another form. */
    static Optional<HoldPoint> parse(String text) {
        Matcher call = AtCall.LINE.matcher(text);
        if (call.matches()) {
            return CallId.parse(call.group(2)).map(id -> new AtCall(id, call.group(1).equals(AtCall.REPLY)));
        }
        Matcher message = AtMessage.LINE.matcher(text);
        if (message.matches()) {
            return Optional.of(new AtMessage(message.group(2), Escapes.unescape(message.group(1)),
                    Integer.parseInt(message.group(3))));
        }
        return Optional.of(AtLine.LINE.matcher(text)).filter(Matcher::matches)
                .map(line -> new AtLine(line.group(1), Integer.parseInt(line.group(2))));
    }

    /** The moment just before a call's request or reply arrives. */
    record AtCall(CallId call, boolean isReply) implements HoldPoint {
        private static final String REPLY = "reply to";
        private static final Pattern LINE = Pattern.compile("(request|reply to) (.+)");

        @Override
        public String line() {
            return (isReply ? REPLY : "request") + " " + call.line();
        }

        @Override
        public String words() {
            String name = "'" + call.withoutRequest(call.occurrence()).words() + "'";
            return (isReply ? "after " : "before ") + name;
        }

        @Override
        public boolean matches(HoldPoint actual) {
            return actual instanceof AtCall other && isReply == other.isReply && call.matches(other.call);
        }
    }

    /**
     * The moment just before an actor handles a message.
     *
     * @param actor the actor's name, with an asterisk for each id
     * @param occurrence the 1-based position among the request's messages of this kind to this actor
     */
    record AtMessage(String actor, String kind, int occurrence) implements HoldPoint {
        private static final Pattern LINE = Pattern.compile("message (.*) to (\\S+) #([1-9][0-9]{0,8})");

        @Override
        public String line() {
            return "message " + Escapes.escape(kind) + " to " + actor + " #" + occurrence;
        }

        @Override
        public String words() {
            return "before " + actor + " gets " + (kind.isEmpty() ? "its message" : kind);
        }
    }

    /** The moment just before the application uses a lock, an atomic variable or a concurrent collection. */
    record AtLine(String location, int occurrence) implements HoldPoint {
        private static final Pattern LINE = Pattern.compile("line (\\S+) #([1-9][0-9]{0,8})");

        @Override
        public String line() {
            return "line " + location + " #" + occurrence;
        }

        @Override
        public String words() {
            return "at " + location;
        }
    }
}
