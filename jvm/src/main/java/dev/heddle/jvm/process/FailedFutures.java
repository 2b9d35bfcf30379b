package dev.heddle.jvm.process;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that the futures of one process have caught. They are lost unless the application retrieves them. A
 * process that may have retrieved any of them is assumed to handle them all, because one read can cover many futures,
 * as after {@code allOf}.
 */
public final class FailedFutures {
    private Throwable first;
    private boolean read;
    private @Nullable Listener listener;

    /** An observer that follows each exception by itself. */
    public interface Listener {
        void caught(Throwable thrown);

        /** Receives the exception of a future whose outcome is looked at. It may wrap the one that was caught. */
        void read(Throwable thrown);
    }

    FailedFutures() {}

    public void listen(Listener observer) {
        listener = observer;
    }

    public Optional<Listener> listener() {
        return Optional.ofNullable(listener);
    }

    public boolean isEmpty() {
        return first == null;
    }

    /** Records the first reportable exception. */
    public void recordFirst(Throwable thrown) {
        first = thrown;
    }

    /** Records that the process looks at the outcome of a future that may have failed. */
    public void recordRead() {
        if (first != null) {
            read = true;
        }
    }

    /**
     * Returns the first exception that a future caught before any fault, unless the process may have seen it. On
     * a client machine, only failed assertions count, whenever they occur.
     */
    public Optional<Throwable> lost() {
        return Optional.ofNullable(read ? null : first);
    }

    /** Returns the first reportable exception, if Heddle cannot tell whether the process saw it. */
    public Optional<Throwable> perhapsLost() {
        return Optional.ofNullable(read ? first : null);
    }
}
