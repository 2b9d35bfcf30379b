package dev.heddle.harness.world.error;

import dev.heddle.harness.support.secret.Secrets;
import java.util.function.Supplier;

/** Thrown if a string is not a valid command for the target. The message is shown to the user. */
public final class UnknownCommandException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String command;

    public UnknownCommandException(String command, IllegalArgumentException refusal) {
        super(Secrets.mask(String.valueOf(refusal.getMessage())), refusal);
        this.command = Secrets.mask(command);
    }

    /** Runs a replay, and throws this exception also if it is a scenario's hook that refuses a command. */
    public static <T> T alsoFromHooks(Supplier<T> replay) {
        try {
            return replay.get();
        } catch (HookError error) {
            String command = error.command();
            if (command != null && error.getCause() instanceof IllegalArgumentException refusal) {
                throw new UnknownCommandException(command, refusal);
            }
            throw error;
        }
    }

    /** Returns the command, with its secrets masked. */
    public String command() {
        return command;
    }
}
