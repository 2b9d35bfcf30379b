package dev.heddle.jdbc;

import dev.heddle.harness.call.CallPurpose;
import dev.heddle.harness.call.CallPurpose.Consequence;
import java.util.Set;

/**
 * The purposes of the statements on one connection. All commits may come from one helper method, so a commit is named
 * after the first write in its transaction.
 */
public final class SqlPurposes {
    private static final Set<String> WITHOUT_EFFECT = Set.of("select", "show", "set", "empty", "begin", "start");

    private boolean inTransaction;
    private String firstWrite;

    /** Records whether the next statement is part of a transaction, for a driver that does not send {@code begin}. */
    void inTransaction(boolean open) {
        inTransaction = open;
    }

    /** Returns the purpose of the next statement, given its {@linkplain SqlText#summary summary}. */
    public CallPurpose purposeOf(String summary) {
        String verb = summary.split(" ", 2)[0];
        inTransaction |= verb.equals("begin") || verb.equals("start");
        if (verb.equals("commit") || verb.equals("rollback")) {
            String committed = verb.equals("commit") ? firstWrite : null;
            inTransaction = false;
            firstWrite = null;
            return committed == null ? new CallPurpose(summary, Consequence.NONE)
                    : new CallPurpose("commit of " + committed, Consequence.VISIBLE);
        } else if (WITHOUT_EFFECT.contains(verb)) {
            return new CallPurpose(summary, Consequence.NONE);
        }
        firstWrite = inTransaction && firstWrite == null ? summary : firstWrite;
        return new CallPurpose(summary, inTransaction ? Consequence.TENTATIVE : Consequence.VISIBLE);
    }
}
