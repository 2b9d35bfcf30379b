package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;

/** The obligation that the application used a database of the scenario, and not some other one. */
record DatabaseConnected(String subject) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.CONNECTED;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (observed.has(new Remark(Remark.Topic.LOGGED_IN, subject))) {
            return Assessment.met(this);
        }
        return Assessment.missing(this, "no client ever logged in to the database " + subject
                + "; send a request that uses it, or correct its URL, user and password");
    }
}
