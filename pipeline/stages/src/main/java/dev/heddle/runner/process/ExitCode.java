package dev.heddle.runner.process;

import java.util.List;

/** The exit codes. They are documented in docs/cli.md. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int INTERNAL = 1;
    public static final int USAGE = 2;
    public static final int VIOLATION = 10;
    public static final int DIVERGED = 11;
    public static final int NOT_REPRODUCED = 12;
    public static final int UNSUPPORTED = 13;
    public static final int INCONCLUSIVE = 14;
    public static final int INTERRUPTED = 130;

    private static final List<Integer> PRECEDENCE =
            List.of(INTERRUPTED, INTERNAL, USAGE, UNSUPPORTED, DIVERGED, NOT_REPRODUCED, VIOLATION, INCONCLUSIVE, OK);

    private ExitCode() {}

    /** Returns the rank of a code. Among several results, the one with the lowest rank wins. */
    public static int rank(int code) {
        return PRECEDENCE.indexOf(code);
    }

    /** Returns the name of a code in JSON results. */
    public static String outcome(int code) {
        return switch (code) {
            case OK -> "passed";
            case VIOLATION -> "violation";
            case DIVERGED -> "diverged";
            case NOT_REPRODUCED -> "not-reproduced";
            case UNSUPPORTED -> "rejected";
            case INCONCLUSIVE -> "inconclusive";
            case INTERRUPTED -> "interrupted";
            default -> "error";
        };
    }
}
