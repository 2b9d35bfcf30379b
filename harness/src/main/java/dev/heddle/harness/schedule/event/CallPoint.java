package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import java.util.Optional;

/** The point of a call at which a fault happens. */
public record CallPoint(Part part, CallId call) {
    private static final String FAIL_CALL = "fail-call ";
    private static final String REPLY_TO = "reply to ";

    /** The parts of a call. */
    public enum Part {
        /** The request is in flight. */
        REQUEST(" on request ", "the request"),
        /** The reply is in flight. */
        REPLY(" on reply to ", "the reply to"),
        /** The call has had its effect, and the caller has not made another. */
        AFTER(" after call ", "the call");

        private final String separator;
        private final String words;

        Part(String separator, String words) {
            this.separator = separator;
            this.words = words;
        }
    }

    /** The line of an event, divided into the event itself and the call that it names, if any. */
    record DividedLine(String event, Optional<CallPoint> point) {}

    /** Divides a line that {@link #line} may have returned. */
    static DividedLine divide(String line) {
        DividedLine whole = new DividedLine(line, Optional.empty());
        if (line.startsWith("command ")) {
            // A command's text is arbitrary.
            return whole;
        }
        for (Part part : Part.values()) {
            int start = line.indexOf(part.separator);
            Optional<CallPoint> point =
                    start < 0 ? Optional.empty() : parse(part, line.substring(start + part.separator.length()));
            if (point.isPresent()) {
                return new DividedLine(line.substring(0, start), point);
            }
        }
        return parseShortForm(line).map(point -> new DividedLine(point.plainLoss(), Optional.of(point))).orElse(whole);
    }

    private static Optional<CallPoint> parseShortForm(String line) {
        if (line.startsWith(FAIL_CALL + REPLY_TO)) {
            return parse(Part.REPLY, line.substring((FAIL_CALL + REPLY_TO).length()));
        }
        return line.startsWith(FAIL_CALL) ? parse(Part.REQUEST, line.substring(FAIL_CALL.length())) : Optional.empty();
    }

    private static Optional<CallPoint> parse(Part part, String text) {
        return CallId.parse(text).map(call -> new CallPoint(part, call));
    }

    /** Returns the line of the fault that loses the caller's next message. The call says it all, so it is left out. */
    private String plainLoss() {
        return FAIL_CALL + call.route().caller() + " #1";
    }

    /** Returns the line of a fault at this point. */
    String line(Event fault) {
        if (part != Part.AFTER && fault.line().equals(plainLoss())) {
            return FAIL_CALL + (part == Part.REPLY ? REPLY_TO : "") + call.line();
        }
        return fault.line() + part.separator + call.line();
    }

    /** Returns the sentence for a fault at this point, given its sentence without the call. */
    public String words(Event fault, String plain) {
        String subject = part.words + " '" + call.words() + "'";
        return fault.wordsAbout(subject).orElse(plain + (part == Part.AFTER ? ", after " : ", during ") + subject);
    }
}
