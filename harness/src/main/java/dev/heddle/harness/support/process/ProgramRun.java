package dev.heddle.harness.support.process;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A finished run of another program.
 *
 * @param output the standard output, read as UTF-8; empty if the command redirects it
 */
public record ProgramRun(int exit, String output) {
    /** Runs a program without input; see {@link #of(ProcessBuilder, String)}. */
    public static ProgramRun of(ProcessBuilder command) throws IOException {
        return of(command, "");
    }

    /**
     * Runs a program to its end. The command must redirect the standard error, which is not read here.
     *
     * @param input the whole standard input, which the program must read before it prints much
     * @throws IOException if the program cannot be started, or this thread is interrupted
     */
    public static ProgramRun of(ProcessBuilder command, String input) throws IOException {
        Process process = command.start();
        try {
            try (OutputStream stream = process.getOutputStream()) {
                stream.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // onExit() needs the default executor of CompletableFuture, which may not run once a simulation has
            // started.
            return new ProgramRun(process.waitFor(), output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + command.command().getFirst());
        } finally {
            // This also closes the streams of a program that has ended.
            process.destroy();
        }
    }
}
