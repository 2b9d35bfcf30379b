package dev.heddle.harness.schedule.event;

/** The kinds of timer that explanations distinguish, with their labels in schedules. See {@link TaskKind}. */
public enum TimerKind {
    /** The start of a main thread. */
    MAIN("main"),
    /** The start of an orderly shutdown, after the signal or a call to {@code System.exit}. */
    SHUTDOWN("SIGTERM"),
    /** The check of a test's time limit. */
    TIME_LIMIT("time-limit"),
    /** The end of a thread's sleep or timed wait. */
    WAKE_UP("wake-up"),
    ASK_TIMEOUT("AskTimeout"),
    RECEIVE_TIMEOUT("ReceiveTimeout"),
    TCP_BYTES("tcp-bytes"),
    TCP_RETRANSMISSION("tcp-retransmission"),
    DNS("dns"),
    OTHER("");

    private static final TimerKind[] ALL = values();

    private final String label;

    TimerKind(String label) {
        this.label = label;
    }

    /** Returns the timer kind for the given label. */
    static TimerKind of(String label) {
        for (TimerKind kind : ALL) {
            if (kind.label.equals(label)) {
                return kind;
            }
        }
        return OTHER;
    }

    public String label() {
        return label;
    }
}
