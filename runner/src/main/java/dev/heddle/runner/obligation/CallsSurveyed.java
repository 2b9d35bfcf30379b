package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;

/** The obligation that the sweep listed the calls. Without that list, no {@link CallSwept} would be missed. */
record CallsSurveyed() implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SWEPT;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (observed.has(new Remark(Remark.Topic.SURVEYED, ""))) {
            return Assessment.met(this);
        }
        return Assessment.missing(this, "the time ran out before the sweep had listed the calls that requests cause;"
                + " increase the time limit");
    }
}
