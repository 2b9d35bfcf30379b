package dev.heddle.runner.embedded;

/** Thrown for a test case that neither passes nor fails, such as a schedule that no longer replays exactly. */
public final class SkippedCaseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SkippedCaseException(String message) {
        super(message);
    }
}
