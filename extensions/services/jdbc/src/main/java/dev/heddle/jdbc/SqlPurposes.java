package dev.heddle.jdbc;

import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallPurpose.Consequence;
import java.util.Objects;
import java.util.Set;

/**
 * The purposes of the statements on one connection. They may all come from one helper method, or from a library such as
 * Slick. So a statement is also identified by its transaction, and a commit is named after the first write.
 */
public final class SqlPurposes {
    private static final Set<String> HOUSEKEEPING = Set.of("show", "set", "empty", "begin", "start");
    private static final int NO_STATEMENT = 0;

    private boolean inTransaction;
    private CallPurpose firstWrite;

    /** The fingerprint of the first statement in the current transaction. */
    private int transaction = NO_STATEMENT;

    /** Records whether the next statement is part of a transaction, for a driver that does not send {@code begin}. */
    void inTransaction(boolean open) {
        inTransaction = open;
    }

    /** Returns the purpose of the next statement. */
    public CallPurpose purposeOf(String sql) {
        String summary = SqlText.summary(sql);
        String verb = summary.split(" ", 2)[0];
        inTransaction |= verb.equals("begin") || verb.equals("start");
        if (verb.equals("commit") || verb.equals("rollback")) {
            CallPurpose committed = verb.equals("commit") ? firstWrite : null;
            endTransaction();
            return committed == null ? new CallPurpose(summary, Consequence.NONE)
                    : new CallPurpose("commit of " + committed.text(), Consequence.VISIBLE, committed.fingerprint());
        }
        if (HOUSEKEEPING.contains(verb)) {
            return new CallPurpose(summary, Consequence.NONE);
        }
        if (inTransaction && transaction == NO_STATEMENT) {
            transaction = SqlText.fingerprint(sql);
        }
        Consequence consequence = consequenceOf(verb);
        CallPurpose purpose =
                new CallPurpose(summary, consequence, Objects.hash(SqlText.fingerprint(sql), transaction), sql);
        if (consequence == Consequence.TENTATIVE && firstWrite == null) {
            firstWrite = purpose;
        }
        return purpose;
    }

    private Consequence consequenceOf(String verb) {
        if (verb.equals("select")) {
            return Consequence.NONE;
        }
        return inTransaction ? Consequence.TENTATIVE : Consequence.VISIBLE;
    }

    private void endTransaction() {
        inTransaction = false;
        firstWrite = null;
        transaction = NO_STATEMENT;
    }
}
