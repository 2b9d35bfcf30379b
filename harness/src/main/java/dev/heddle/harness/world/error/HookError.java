package dev.heddle.harness.world.error;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.support.secret.Secrets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An exception in code that the user wrote for the harness, such as a workload, a view, a message text or an invariant.
 * It is not a failure of the target or of Heddle.
 *
 * <p>It is a {@link VirtualMachineError} so that no supervisor or other handler catches it as it propagates.
 */
public final class HookError extends VirtualMachineError {
    private static final long serialVersionUID = 1L;

    private boolean fatal;
    private @Nullable String command;

    private HookError(String message, @Nullable Throwable cause) {
        super(Secrets.mask(message));
        initCause(cause);
    }

    /** @param hook the user-facing name, such as {@code Commands.next} */
    public static HookError threw(String hook, Throwable thrown) {
        Throwable readable = UnreadableException.unlessReadable(thrown);
        String message = MissingClass.of(readable)
                .map(missing -> MissingClass.explain(hook, missing))
                .orElseGet(() -> hook + " threw " + located(readable) + CauseChain.causes(readable, HookError::located)
                        + MissingOption.hint(readable));
        return new HookError(message, readable);
    }

    /** @param remedy how to correct the hook */
    public static HookError threw(String hook, Throwable thrown, String remedy) {
        return new HookError(threw(hook, thrown).getMessage() + "; " + remedy, thrown);
    }

    /** @param description the application's own account of the exception, which replaces the exception's text */
    public static HookError described(String hook, Throwable thrown, String description) {
        return new HookError(hook + " failed: " + description + MissingOption.hint(thrown),
                UnreadableException.unlessReadable(thrown));
    }

    /** Returns the error for a hook that returned an invalid result instead of throwing. */
    public static HookError wrong(String hook, String did) {
        return new HookError(hook + " " + did, null);
    }

    /**
     * Marks this error as ending the whole run of existing tests, instead of making one test unsupported. Returns this
     * error.
     */
    public HookError fatal() {
        fatal = true;
        return this;
    }

    /** Marks this error as thrown by the hook that reads the given command. Returns this error. */
    public HookError reading(String text) {
        command = Secrets.mask(text);
        return this;
    }

    /** Returns the command whose text was being read, or null. */
    @Nullable
    String command() {
        return command;
    }

    public boolean isFatal() {
        return fatal;
    }

    private static String located(Throwable thrown) {
        return withoutMessageOfCause(thrown) + topFrame(thrown);
    }

    /** Returns an exception's text without a final copy of its cause's message, as the cause is shown next. */
    private static String withoutMessageOfCause(Throwable thrown) {
        String text = thrown.toString();
        Throwable cause = CauseChain.causeOf(thrown);
        // A cause that is quoted with its class is not shown again.
        if (cause == null || text.contains(cause.toString())) {
            return text;
        }
        String copy = ": " + cause.getMessage();
        return text.endsWith(copy) ? text.substring(0, text.length() - copy.length()) : text;
    }

    /** Returns the first frame outside the JDK. */
    private static String topFrame(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        for (StackTraceElement frame : frames) {
            if (!frame.getClassName().startsWith("java.") && !frame.getClassName().startsWith("jdk.")) {
                return " (at " + frame + ")";
            }
        }
        return frames.length == 0 ? "" : " (at " + frames[0] + ")";
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
