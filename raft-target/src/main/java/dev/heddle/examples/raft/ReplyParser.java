package dev.heddle.examples.raft;

import dev.heddle.invariants.linearizability.Replies.Meaning;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parser for the string form of a server's replies. */
final class ReplyParser {
    private static final Pattern COMMITTED = Pattern.compile("Committed\\{index=(\\d+)(?: result=(.*))?}");
    private static final Pattern RESULT = Pattern.compile("Result\\{(.*)}", Pattern.DOTALL);

    private ReplyParser() {}

    /** Returns the index at which a command was committed, or 0 if the reply does not contain one. */
    static long index(String reply) {
        Matcher committed = COMMITTED.matcher(reply);
        return committed.matches() ? Long.parseLong(committed.group(1)) : 0;
    }

    /** Returns the state machine's result, or null if the reply does not contain one. */
    static String result(String reply) {
        Matcher committed = COMMITTED.matcher(reply);
        if (committed.matches()) {
            return committed.group(2);
        }
        Matcher result = RESULT.matcher(reply);
        return result.matches() ? result.group(1) : null;
    }

    static Meaning meaning(String reply) {
        if (reply.startsWith("NotLeader{") || reply.startsWith("Refused{")) {
            return Meaning.REFUSAL;
        }
        return reply.startsWith("TransferBegun{") ? Meaning.UNKNOWN : Meaning.RESULT;
    }
}
