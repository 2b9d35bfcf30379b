package dev.heddle.lockstep;

import java.util.Optional;
import java.util.stream.Stream;

/** An operation that the preloaded library blocks. The order is the same as in {@code confinement.c}. */
public enum BlockedOperation {
    PROGRAM("starts a program"),
    CONNECTION("connects to another server"),
    WRITE("writes a file outside the data directory"),
    READ("reads a file outside the data directory"),
    LIBRARY("loads an untrusted language, or a library that is not installed");

    private static final int FIRST_EXIT_CODE = 64;

    private final String phrase;

    BlockedOperation(String phrase) {
        this.phrase = phrase;
    }

    /** Returns the first operation that was blocked in a {@linkplain ServerDirectory#clientCommand client}. */
    public static Optional<BlockedOperation> ofExitCode(int code) {
        return Stream.of(values()).filter(operation -> code == FIRST_EXIT_CODE + operation.ordinal()).findFirst();
    }

    /** Returns a phrase such as "starts a program". */
    public String phrase() {
        return phrase;
    }
}
