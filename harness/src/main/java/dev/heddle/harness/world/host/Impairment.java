package dev.heddle.harness.world.host;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The ways in which a network or a peer can disrupt the packets from one node to another. Each is a line in a schedule,
 * such as {@code split-write n1 -> n2 7 bytes}.
 */
public enum Impairment {
    SPLIT_WRITE(Unit.BYTES, "the next write from %s to %s is split in two after %s"),
    JOIN_WRITES(Unit.NONE, "the next write from %s to %s is coalesced with later writes"),
    CHUNK_RESPONSE(Unit.NONE, "the response to the next request from %s to %s arrives in chunks"),
    LOSE_DATAGRAM(Unit.NONE, "the next datagram from %s to %s is lost"),

    TRICKLE(Unit.MILLIS, "the next write from %s to %s arrives in small pieces over %s"),
    TRICKLE_REPLY(Unit.MILLIS, "the next reply from %s to %s arrives in small pieces over %s"),
    CUT_OFF(Unit.BYTES, "the next write from %s to %s is cut off by a reset after %s"),
    CUT_OFF_REPLY(Unit.BYTES, "the next reply from %s to %s is cut off when the connection closes after %s"),
    CLOSE_ON_REUSE(Unit.NONE, "just as %s next reuses a keep-alive connection, %s closes it"),
    DISCONNECT(Unit.NONE, "all connections from %s to %s are reset"),

    HANG(Unit.MILLIS, "requests from %s to %s that arrive within %s are accepted but never read"),
    STALL_REPLY(Unit.BYTES, "the next reply from %s to %s stalls indefinitely after %s"),

    LOSE_CONNECT(Unit.NONE, "the next connection attempt from %s to %s gets no response"),
    LOSE_CLOSE(Unit.NONE, "the next close or reset from %s to %s is lost, so the connection stays half open"),
    BLACK_HOLE(Unit.NONE, "the next write from %s to %s is lost, as are all later packets on its connection"),
    FORGET_IDLE(Unit.NONE, "a middlebox forgets the idle connections from %s to %s, and drops their packets"),

    ERROR_BEFORE(Unit.STATUS, "the next request from %s to %s has no effect and fails with status %s"),
    ERROR_AFTER(Unit.STATUS, "the next request from %s to %s takes effect but fails with status %s");

    /** The meaning of an impairment's numeric argument. */
    public enum Unit {
        NONE, BYTES, MILLIS, STATUS
    }

    private final Unit unit;
    private final String words;

    Impairment(Unit unit, String words) {
        this.unit = unit;
        this.words = words;
    }

    /** Returns the name used in schedules and weights, such as {@code split-write}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Unit unit() {
        return unit;
    }

    /** Returns a one-sentence description without a trailing period. */
    public String words(String from, String to, String amount) {
        return words.formatted(from, to, amount);
    }

    /** Returns true if every correct program tolerates this impairment, so it is not a fault. */
    public boolean isOrdinary() {
        return this == SPLIT_WRITE || this == JOIN_WRITES || this == CHUNK_RESPONSE || this == LOSE_DATAGRAM;
    }

    /**
     * Returns the impairments with these ids, for the sockets of existing tests.
     *
     * @throws IllegalArgumentException if an id is unknown, or needs a service
     */
    public static List<Impairment> ofTests(List<String> ids) {
        List<Impairment> known = Stream.of(values()).filter(Impairment::canHitTests).toList();
        return ids.stream().map(id -> known.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow(
                () -> new IllegalArgumentException("unknown network event '" + id + "' (known events: "
                        + String.join(", ", known.stream().map(Impairment::id).toList()) + ")")))
                .toList();
    }

    private boolean canHitTests() {
        return switch (this) {
            case SPLIT_WRITE, JOIN_WRITES, LOSE_DATAGRAM, TRICKLE, CUT_OFF, HANG, STALL_REPLY, LOSE_CONNECT, LOSE_CLOSE,
                    BLACK_HOLE ->
                true;
            default -> false;
        };
    }

    /** Returns true if this impairment affects open connections immediately, and false if it waits for a packet. */
    public boolean isImmediate() {
        return this == DISCONNECT || this == FORGET_IDLE;
    }
}
