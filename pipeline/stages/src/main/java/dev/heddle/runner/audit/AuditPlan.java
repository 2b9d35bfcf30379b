package dev.heddle.runner.audit;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.determinism.Recording;
import dev.heddle.harness.search.determinism.RoundTrip;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The executions that a determinism check repeats.
 *
 * @param schedule the schedule to replay, or null to fuzz
 */
public record AuditPlan(ResolvedTarget target, @Nullable Schedule schedule, SearchOptions options, int executions) {
    /** A finished recording, with the first unsupported or diverged outcome, or null. */
    public record Recorded(long steps, @Nullable Outcome failure) {
        public int exit() {
            if (failure == null) {
                return ExitCode.OK;
            }
            return failure instanceof Outcome.Unsupported ? ExitCode.UNSUPPORTED : ExitCode.DIVERGED;
        }

        /** Returns the reason why the recording is incomplete, or null. */
        public @Nullable String message() {
            if (failure instanceof Outcome.Unsupported rejected) {
                return rejected.uncontrolled().what() + "\n" + String.join("\n", rejected.uncontrolled().stack());
            }
            return failure instanceof Outcome.Diverged d ? "diverged at event " + d.divergence().event() : null;
        }
    }

    /** Records the executions to a file. Stops early if the target hangs. */
    public Recorded record(Target instance, boolean freshSystems, Path path) {
        try (BufferedWriter file = Files.newBufferedWriter(path)) {
            Recording recording = new Recording(instance, instance.invariants(target.invariants()),
                    options.run().withFreshSystems(freshSystems), line -> write(line, file));
            try {
                HangGuard.call(() -> {
                    run(recording, instance);
                    return null;
                }, () -> recording.steps() == 0 ? Watchdog.OPENING : recording.steps());
                return new Recorded(recording.steps(), recording.failure());
            } catch (UncontrolledException hung) {
                return new Recorded(recording.steps(), new Outcome.Unsupported(hung.behavior()));
            } catch (IllegalArgumentException | HookError e) {
                throw new UsageException(e);
            }
        } catch (IOException | UncheckedIOException e) {
            IOException cause =
                    e instanceof IOException io ? io : Objects.requireNonNull(((UncheckedIOException) e).getCause());
            throw new UsageException("cannot write the recording '" + path + "' (" + FileErrors.to(path, cause)
                    + "); specify another file with --record FILE", e);
        }
    }

    /** Returns the first random execution that its own schedule does not reproduce, with the difference. */
    public Optional<String> unrepeatable(Target instance) {
        if (schedule != null) {
            return Optional.empty();
        }
        FuzzSettings own = options.settings().withWorkload(instance.workload());
        try (RoundTrip trip = HangGuard.open(() -> new RoundTrip(
                instance, instance.invariants(target.invariants()), options.run(), target.header()))) {
            return HangGuard.call(() -> IntStream.range(0, executions).boxed()
                    .flatMap(i -> trip.difference(i, own)
                            .map(text -> "execution " + i + ": " + text).stream())
                    .findFirst(), trip::heartbeat);
        }
    }

    private void run(Recording recording, Target instance) {
        if (schedule != null) {
            recording.replay(schedule, executions);
        } else {
            recording.search(options.settings().withWorkload(instance.workload()),
                    target.header().seed(), executions);
        }
    }

    private static void write(String line, BufferedWriter file) {
        try {
            file.write(line);
            file.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
