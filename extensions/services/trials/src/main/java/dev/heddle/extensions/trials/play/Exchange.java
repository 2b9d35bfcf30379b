package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.List;

/**
 * A request of a script, and what became of it.
 *
 * @param status the HTTP status, or {@link Reply#NO_STATUS}
 * @param reply the text of the reply, or an empty string
 */
public record Exchange(ListedSend send, Fate fate, int status, String reply, Details details) {
    private static final int MAX_REPLY_LENGTH = 80;

    /** The ways in which a request ends. */
    public enum Fate {
        /** The reply is a success or a redirect. */
        ACKNOWLEDGED,
        /** The reply has a status from 400 to 499, or turns a command away. */
        REFUSED,
        /** The reply is a server error. */
        FAILED,
        UNANSWERED,
        /** The request is a message that need not be answered, and was not. */
        ONE_WAY,
        /** The request needs a value that no reply has supplied. */
        NOT_SENT
    }

    /**
     * The contents of a reply, and the work that led to it.
     *
     * @param replyFacts the facts in the reply, or the fact that an expected reply is missing
     * @param edits the bodies that change one field each of what the request has edited
     * @param replyNanos the simulated time of the reply, or of the request if it has none
     */
    public record Details(List<Fact> replyFacts, Work work, List<String> edits, long replyNanos) {
        static final Details NONE = new Details(List.of(), Work.NONE, List.of(), 0);

        public List<CallRecord> calls() {
            return work.calls;
        }

        public List<HoldPoint> points() {
            return work.points;
        }
    }

    /**
     * @param choosesAtRandom true if the application or its SQL has drawn a number meanwhile, other than an id
     * @param stubCalls the method of each call that has got a value from a fake that never changes
     */
    public record Work(
            List<CallRecord> calls, List<HoldPoint> points, boolean choosesAtRandom, List<String> stubCalls) {
        public static final Work NONE = new Work(List.of(), List.of(), false, List.of());
    }

    /** Returns true unless the client has a reason to believe that the request had no effect. */
    public boolean succeeded() {
        return fate == Fate.ACKNOWLEDGED || fate == Fate.ONE_WAY;
    }

    /** Returns true if the request has neither succeeded, nor made a call that changes something. */
    public boolean isFutile() {
        return !succeeded() && !changesPeer();
    }

    public boolean changesPeer() {
        return details.calls().stream().anyMatch(call -> call.isOfRequest() && call.changesPeer());
    }

    /** Adds the names of the reply's fields to a kind of request. With GraphQL or RPC, all requests have one kind. */
    public String kindWithReply(String kind) {
        return kind + " " + details.replyFacts.stream().map(fact -> fact.source().part() + fact.fields().keySet())
                .distinct().toList();
    }

    public boolean choosesAtRandom() {
        return details.work.choosesAtRandom;
    }

    public boolean writesFile() {
        return details.calls().stream().anyMatch(CallRecord::writesFile);
    }

    /** Returns true if the request has got a server error, or no reply. */
    public boolean isBroken() {
        return fate == Fate.FAILED || fate == Fate.UNANSWERED;
    }

    /** Returns true if both requests have ended in the same way, whatever the bodies of their replies. */
    public boolean endsLike(Exchange other) {
        return fate == other.fate && status == other.status;
    }

    /** Returns true if both requests have ended in the same way, and the replies of actors are of the same kind. */
    public boolean repliesLike(Exchange other) {
        return endsLike(other) && (status > 0 || replyKind().equals(other.replyKind()));
    }

    public boolean hasReplyOfActor() {
        return status <= 0 && !reply.isEmpty();
    }

    /** A word with a digit is a value, such as a new id. */
    private String replyKind() {
        String kind = RequestKinds.of(reply);
        return kind.contains("*") ? "*" : kind;
    }

    /** Returns a phrase such as {@code gets 409}. */
    public String result() {
        return fate == Fate.NOT_SENT ? "is not sent, because an earlier reply lacks a value that it needs"
                : "gets " + replyInShort();
    }

    /** Returns the status, or else the beginning of the reply. */
    public String replyInShort() {
        return switch (fate) {
            case UNANSWERED, ONE_WAY, NOT_SENT -> "no reply";
            default -> status > 0 ? Integer.toString(status) : Excerpt.of(reply, MAX_REPLY_LENGTH);
        };
    }
}
