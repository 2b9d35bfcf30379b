package dev.heddle.harness.world;

import dev.heddle.harness.support.secret.SecretStore;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A codec that masks the secrets in commands and restores them when a command is sent.
 *
 * <p>A replay gets the values from a fixed sample of the scenario's commands, in which a real password occurs
 * repeatedly. A value that was drawn at random could not be restored in this way. It is not a secret, so it is not
 * masked.
 */
public final class CommandSecrets {
    private Supplier<List<String>> sample = List::of;

    /** The secret values, or null until a command contains a secret. */
    private @Nullable SecretStore store;

    CommandSecrets() {}

    /** Sets the function that draws the sample. */
    public void sampleBy(Supplier<List<String>> commands) {
        sample = commands;
    }

    /** Returns the text of a command for a schedule. */
    public String mask(String command) {
        return Secrets.mask(command).equals(command) ? command : store().maskKnown(command);
    }

    String restore(String command) {
        try {
            return command.contains(Secrets.MASKED) ? store().restore(command) : command;
        } catch (IllegalArgumentException unknown) {
            throw HookError.wrong("the scenario", "uses different secrets from the schedule: " + unknown.getMessage());
        }
    }

    private SecretStore store() {
        if (store == null) {
            store = SecretStore.ofRepeated(sample.get());
        }
        return store;
    }
}
