package dev.heddle.runner;

import dev.heddle.harness.support.secret.Secrets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Invalid input. The message is one line: what is wrong, the value, and the fix. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(Secrets.mask(message));
    }

    /** Creates an error with the message of its cause. */
    public UsageException(Throwable cause) {
        this(Objects.requireNonNullElseGet(cause.getMessage(), cause::toString), cause);
    }

    public UsageException(String message, @Nullable Throwable cause) {
        super(Secrets.mask(message), cause);
    }

    /** Returns this error with the file name as a prefix. */
    public UsageException about(String file) {
        return getMessage().startsWith(file) ? this : new UsageException(file + ": " + getMessage(), this);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
