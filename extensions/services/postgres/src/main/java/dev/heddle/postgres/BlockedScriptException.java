package dev.heddle.postgres;

import dev.heddle.lockstep.BlockedOperation;

/** An attempt by an init script to reach outside of its server. The message is a phrase for that attempt. */
final class BlockedScriptException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param errors the errors that {@code psql} has printed; may be empty */
    BlockedScriptException(String script, BlockedOperation operation, String errors) {
        super("ran " + script + ", which " + operation.phrase() + (errors.isEmpty() ? "" : " (" + errors + ")"));
    }
}
