package dev.heddle.runner;

import dev.heddle.harness.search.watchdog.HangGuard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;

/** The caller's callbacks for reporting progress, stopping a run and verifying schedules. */
public record RunContext(RunListener listener, RunControl control, Verifier verifier) {
    /**
     * Runs optional work on a failure, and abandons it if the run is overdue. A replay cannot be interrupted,
     * and may take longer than the process has left to report the failure.
     */
    public <T> Optional<T> unlessOverdue(Callable<T> work) {
        try {
            return control.isOverdue() ? Optional.empty()
                    : Optional.ofNullable(HangGuard.call(work, List.of(), control::isOverdue));
        } catch (CancellationException stopped) {
            return Optional.empty();
        }
    }
}
