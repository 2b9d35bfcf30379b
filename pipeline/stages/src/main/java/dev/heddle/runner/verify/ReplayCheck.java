package dev.heddle.runner.verify;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.Verification;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A verifier for a scenario's saved schedules. */
public record ReplayCheck(RunContext context, Recordings recordings, RunFiles files) {
    /** A saved schedule with the result of its replay. */
    public record Verified(Path file, Verification result) {}

    /** Returns the check of a saved schedule, which has not started yet. */
    public Attempt of(Path file, Schedule schedule) {
        return new Attempt(file, schedule);
    }

    /** The replay of one schedule. It runs in the background, so that the schedule can be explained meanwhile. */
    public final class Attempt {
        private final Path file;
        private final Schedule schedule;
        private final FutureTask<Verification> replay = new FutureTask<>(this::verify);
        private final Thread thread = new Thread(replay, "heddle-verifier");
        /** True if the hashes come from a replay that took notes for an explanation. */
        private volatile boolean annotated;

        private Attempt(Path file, Schedule schedule) {
            this.file = file;
            this.schedule = schedule;
        }

        /**
         * Starts the replay, unless it has started. The hashes that it checks come from a recording of the schedule, so
         * the best moment is when there is one. Any thread may call this.
         */
        public synchronized void start() {
            if (thread.getState() != Thread.State.NEW) {
                return;
            }
            if (schedule.header().timing().simulated()) {
                annotated = recordings.isAnnotated(schedule);
                files.saveOptional(SecondHashes.beside(file).getFileName().toString(),
                        () -> context.unlessOverdue(() -> SecondHashes.of(schedule, recordings.of(schedule).steps())));
            }
            thread.setDaemon(true);
            thread.start();
        }

        private Verification verify() {
            if (context.control().stopRequested()) {
                return Verification.NONE;
            }
            Verification result = context.verifier().verify(file, schedule);
            // Ctrl-C reaches the replay too.
            return result.contradictsFailure() && context.control().stopRequested() ? Verification.NONE : result;
        }

        /** Completes the replay. Renames the file and its hashes if the replay does not reproduce the violation. */
        public Verified finish(String nameIfFailed) {
            context.listener().begins("replaying " + file.getFileName());
            start();
            Verification result = await();
            if (!result.contradictsFailure()) {
                return new Verified(file, result);
            }
            if (annotated && result.status() == Status.DIVERGED) {
                // Taking notes calls the application's code, such as toString, which may have changed the hashes.
                recordings.discard(schedule);
                return of(file, schedule).finish(nameIfFailed);
            }
            Path renamed = files.rename(file, nameIfFailed);
            if (Files.exists(SecondHashes.beside(file))) {
                files.rename(SecondHashes.beside(file), SecondHashes.beside(renamed).getFileName().toString());
            }
            String output = result.output().replace(file.toString(), renamed.toString());
            return new Verified(renamed, new Verification(result.status(), output));
        }

        private Verification await() {
            try {
                return replay.get();
            } catch (InterruptedException e) {
                replay.cancel(true);
                Thread.currentThread().interrupt();
                return Verification.NONE;
            } catch (ExecutionException e) {
                context.listener().note("cannot verify " + file + ": " + e.getCause());
                return Verification.NONE;
            }
        }
    }
}
