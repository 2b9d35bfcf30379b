package dev.heddle.runner;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.watchdog.HangGuard;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;

/** The caller's callbacks for reporting progress, stopping a run and verifying schedules. */
public record RunContext(RunListener listener, RunControl control, Verifier verifier) {
    /** Returns this context with a verifier that replays nothing. */
    public RunContext withoutVerifying() {
        return new RunContext(listener, control, new Verifier() {
            @Override
            public Verification verify(Path file, Schedule schedule) {
                return Verification.NONE;
            }

            @Override
            public String command(Path file) {
                return verifier.command(file);
            }
        });
    }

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
