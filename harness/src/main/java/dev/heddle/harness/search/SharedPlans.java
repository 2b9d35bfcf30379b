package dev.heddle.harness.search;

import dev.heddle.harness.search.load.SharedLoadPlan;
import dev.heddle.harness.search.serial.SharedListPlan;
import dev.heddle.harness.search.sweep.SharedSweep;

/** The plans that the workers of a process share. */
record SharedPlans(SharedSweep sweep, SharedListPlan list, SharedLoadPlan load, DefectAvoidance avoidance) {
    /** Creates the plans of a search that has neither listed requests nor a load. */
    SharedPlans(SharedSweep sweep) {
        this(sweep, new SharedListPlan(false, false), new SharedLoadPlan(false), new DefectAvoidance(false));
    }
}
