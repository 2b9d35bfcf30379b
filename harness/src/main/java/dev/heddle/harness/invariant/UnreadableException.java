package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.StableText;
import java.util.Objects;

/** A replacement for a target exception whose own methods throw, so that its text can always be read. */
public final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_CAUSES = 100;

    private UnreadableException(Throwable unreadable, Throwable failure) {
        super(unreadable.getClass().getName() + ", whose methods throw " + failure.getClass().getName());
    }

    /**
     * Returns the exception if its text and stack, and those of its first few causes, are readable; otherwise a
     * replacement.
     */
    public static Throwable unlessReadable(Throwable thrown) {
        Throwable current = thrown;
        for (int i = 0; current != null && i < MAX_CAUSES; i++) {
            try {
                Objects.requireNonNull(current.toString(), "toString returned null");
                for (StackTraceElement frame : current.getStackTrace()) {
                    Objects.requireNonNull(frame, "getStackTrace returned a null frame");
                }
                current = current.getCause();
            } catch (Throwable failure) {
                StableText.passOn(failure);
                return fake(current, failure);
            }
        }
        return thrown;
    }

    /** Returns the message, which names the class of the application's exception instead of this class. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // The class name would only confuse the user.
    public String toString() {
        return Objects.requireNonNull(getMessage());
    }

    private static UnreadableException fake(Throwable unreadable, Throwable failure) {
        UnreadableException fake = new UnreadableException(unreadable, failure);
        try {
            fake.setStackTrace(failure.getStackTrace());
        } catch (Throwable unreadableAsWell) {
            StableText.passOn(unreadableAsWell);
            fake.setStackTrace(new StackTraceElement[0]);
        }
        return fake;
    }
}
