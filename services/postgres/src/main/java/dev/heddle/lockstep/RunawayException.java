package dev.heddle.lockstep;

import dev.heddle.harness.fuzz.Watchdog;
import dev.heddle.harness.schedule.Form;

/** Thrown if a process does not end its turn. Its server can then only be closed. */
public final class RunawayException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RunawayException() {
        super("the server has worked for more than " + Form.seconds(Watchdog.stepLimitNanos()) + " without waiting");
    }
}
