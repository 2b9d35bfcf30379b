package dev.heddle.harness.support.file;

import java.io.IOException;
import java.util.Objects;

/** Thrown if a file is too large, or is not text. The message has the file, the line if any, the cause and the fix. */
public final class InputTextException extends IOException {
    private static final long serialVersionUID = 1L;

    InputTextException(String file, String reason) {
        super(file + ": " + reason);
    }

    InputTextException(String file, long line, String reason) {
        this(file + ":" + line, reason);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
