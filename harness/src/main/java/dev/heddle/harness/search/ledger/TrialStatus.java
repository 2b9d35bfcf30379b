package dev.heddle.harness.search.ledger;

import dev.heddle.harness.run.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** The states of a trial. If several trials test one claim, the constant declared last takes precedence. */
public enum TrialStatus {
    NOT_TRIED("notTried", "not tried yet"),
    /** The trial has had its fault, but the recovery phase that it shares with others is still to come. */
    UNCHECKED("unchecked", "not checked yet"),
    /** The call happens before the scenario's {@code readyWhen} condition allows faults. */
    EXCLUDED("excluded", "before readyWhen"),
    NOT_REACHED("notReached", "not reached"),
    NO_EFFECT("noEffect", "without effect"),
    /** A limit ended the trial before its properties were decided, or before an expected redelivery. */
    UNDECIDED("undecided", "undecided"),
    PASSED("passed", "passed"),
    WARNED("warned", "with a question"),
    FAILED("failed", "failed");

    /** The states that results show. Only the progress line tells an unchecked trial from one that has not begun. */
    public static final List<TrialStatus> REPORTED = Stream.of(values()).filter(status -> status != UNCHECKED).toList();

    private final String id;
    private final String words;

    TrialStatus(String id, String words) {
        this.id = id;
        this.words = words;
    }

    /** Returns the status of a trial with an outcome. A known defect says nothing about the application. */
    public static TrialStatus of(Outcome outcome) {
        if (outcome instanceof Outcome.Passed) {
            return PASSED;
        }
        return outcome.defect().isPresent() ? UNDECIDED : FAILED;
    }

    /** Returns true if the trial has done what it was planned for, and has a result. */
    public boolean isDecided() {
        return compareTo(PASSED) >= 0;
    }

    /** Returns the key in JSON results. */
    public String id() {
        return id;
    }

    public String words() {
        return words;
    }
}
