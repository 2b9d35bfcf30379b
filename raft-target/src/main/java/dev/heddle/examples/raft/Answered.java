package dev.heddle.examples.raft;

import dev.heddle.invariants.linearizability.Replies.Meaning;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parser for the string form of a server's replies. */
final class Answered {
    private static final Pattern COMMITTED = Pattern.compile("Committed\\{index=(\\d+)(?: result=(.*))?}");
    private static final Pattern RESULT = Pattern.compile("Result\\{(.*)}", Pattern.DOTALL);

    private Answered() {}

    /** Returns the index at which a command was committed, or 0 if the reply does not contain one. */
    static long index(String answer) {
        Matcher committed = COMMITTED.matcher(answer);
        return committed.matches() ? Long.parseLong(committed.group(1)) : 0;
    }

    /** Returns the state machine's result, or null if the reply does not contain one. */
    static String result(String answer) {
        Matcher committed = COMMITTED.matcher(answer);
        if (committed.matches()) {
            return committed.group(2);
        }
        Matcher result = RESULT.matcher(answer);
        return result.matches() ? result.group(1) : null;
    }

    static Meaning meaning(String answer) {
        if (answer.startsWith("NotLeader{") || answer.startsWith("Refused{")) {
            return Meaning.REFUSAL;
        }
        return answer.startsWith("TransferBegun{") ? Meaning.UNKNOWN : Meaning.RESULT;
    }
}
