package dev.heddle.lockstep;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.support.process.ProgramRun;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.IOException;

/** Access to real files, sockets and programs from within a simulation. */
public final class RealWorld {
    private RealWorld() {}

    /** Code that uses real resources. */
    public interface RealCall<T> {
        T call() throws IOException, InterruptedException;
    }

    /** Code that uses real resources, and has no result. */
    public interface RealAction {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Runs code outside of the simulation. The watchdog does not count its time, so the code needs its own timeout.
     *
     * @throws HookError if the code throws a checked exception, which is not the application's fault
     */
    public static <T> T call(RealCall<T> code) {
        return Unsimulated.call(() -> Watchdog.excusing(() -> {
            // Interrupting the simulated thread would close real channels.
            boolean interrupted = Thread.interrupted();
            try {
                return code.call();
            } catch (IOException | InterruptedException e) {
                throw HookError.threw("the connection to an external server", e);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }));
    }

    /** Runs code without a result; see {@link #call}. */
    public static void run(RealAction code) {
        call(() -> {
            code.run();
            return null;
        });
    }

    /**
     * Runs a program to completion and returns its output.
     *
     * @throws IOException with that output as its message, if the program fails
     */
    public static String output(ProcessBuilder command) throws IOException {
        ProgramRun run = ProgramRun.of(command.redirectErrorStream(true));
        String text = run.output().strip();
        if (run.exit() != 0) {
            throw new IOException(text.replaceAll("\\s*\\R\\s*", " | "));
        }
        return text;
    }
}
