package dev.heddle.harness.schedule;

import org.jspecify.annotations.Nullable;

/** Thrown if a schedule cannot be read. The message contains the file, the line, the error and the fix. */
public final class ScheduleException extends Exception {
    private static final long serialVersionUID = 1L;

    ScheduleException(String file, int line, @Nullable String reason) {
        super(file + ":" + line + ": " + reason);
    }
}
