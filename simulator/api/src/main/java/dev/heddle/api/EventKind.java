package dev.heddle.api;

import java.util.Locale;

/**
 * A kind of event whose frequency is set with {@link Scenario#weight}. docs/reference/faults.md and
 * docs/reference/network.md describe them.
 */
public enum EventKind {
    // Steps without a fault
    DELIVER, TIMER, TASK, NEXT, COMMAND, SPLIT_WRITE, JOIN_WRITES, CHUNK_RESPONSE, LOSE_DATAGRAM,
    // Nodes
    CRASH, POWER_LOSS, CRASH_POINT, POWER_LOSS_POINT, RECOVER, OUTAGE, SHUTDOWN, PAUSE, SCALE_OUT, UPGRADE, ROLL_BACK,
    SURGE, EXCEPTION, STORAGE, SKEW, SLOW_DISK, DISK_LOSS,
    // Links and messages
    CUT, SPLIT, HEAL, SEVER, RESET, CUT_OFF, DISCONNECT, DROP, DUPLICATE, CORRUPT, DELAY, TRICKLE,
    // Connections and addresses
    HANG, STALL_REPLY, LOSE_CONNECT, LOSE_CLOSE, BLACK_HOLE, FORGET_IDLE, NEW_ADDRESS, DNS,
    // Services
    SERVICE, FAIL_CALL, CUT_OFF_REPLY, CLOSE_ON_REUSE, SLOW_SERVICE, TRICKLE_REPLY, TOO_MANY_CONNECTIONS, ERROR_BEFORE,
    ERROR_AFTER, SLOW_PEER;

    /** Returns the command-line name, such as {@code roll-back}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
