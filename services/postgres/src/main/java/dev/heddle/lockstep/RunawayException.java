package dev.heddle.lockstep;

import dev.heddle.harness.fuzz.Watchdog;
import dev.heddle.harness.schedule.Form;
import java.io.IOException;

/** Thrown if a process does not end its turn. Its server can then only be closed. */
public final class RunawayException extends IOException {
    private static final long serialVersionUID = 1L;

    RunawayException() {
        super("the server has worked for more than " + Form.seconds(Watchdog.stepLimitNanos()) + " without waiting");
    }
}
