package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;

/** The obligation that a kind of request succeeded at least once. */
record RequestServed(String subject) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SERVED;
    }

    @Override
    public Assessment assess(Observed observed) {
        RequestResults.Best best = observed.requests().byKind().get(subject);
        if (best == null) {
            return missing("it was never sent; increase the time limit or the number of executions");
        }
        return switch (best.outcome()) {
            case SUCCEEDED, HANDLED, REJECTED_AS_EXPECTED -> Assessment.met(this);
            case REJECTED -> missing("it got " + best.reply() + "; correct the request" + orDeclare(best.status()));
            case FAILED, FAILED_AFTER_FAULT -> missing("all its replies were errors, such as " + best.reply()
                    + "; " + remedyForErrors(observed));
            case NOT_SENT -> missing("it needs a value that no earlier reply had; correct the capture, or the request"
                    + " that should supply it");
            case SENT -> missing("it was not handled, or got no reply; check that its receiver is running and accepts"
                    + " it, or add Property.repliesToEachCommand to see why");
        };
    }

    private static String remedyForErrors(Observed observed) {
        return observed.texts(Remark.Topic.BLOCKED_CALL).stream().findFirst()
                .map(call -> "Heddle blocked a call when the application " + call + ", so a service may be missing")
                .orElse("correct the request, or add Property.staysAvailable to see why");
    }

    private String orDeclare(int status) {
        if (status == Reply.REFUSAL || status == Reply.NO_STATUS) {
            return "";
        }
        return " or, if that status is intended, declare it with .expectsStatus(\"" + subject + "\", " + status + ")";
    }

    private Assessment missing(String clause) {
        return Assessment.missing(this, "the request '" + subject + "' never succeeded: " + clause);
    }
}
