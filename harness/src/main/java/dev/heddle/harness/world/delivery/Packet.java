package dev.heddle.harness.world.delivery;

import dev.heddle.harness.world.host.Impairment;

/** A message sent through a socket: a TCP segment or a datagram. */
public abstract class Packet extends Message {
    protected Packet(Endpoint from, Endpoint to) {
        super(from, to);
    }

    /** Returns the number of bytes of data. */
    public abstract int length();

    /** Returns true if the data starts an HTTP request or response. */
    public boolean isHttp() {
        return false;
    }

    /** Returns the number of bytes before the body of an HTTP message, or 0 for other data. */
    public int headLength() {
        return 0;
    }

    /** Returns true if an impairment can affect this packet. */
    public abstract boolean isSubjectTo(Impairment impairment);

    /** Returns true if both packets belong to one connection, in either direction. */
    public boolean sharesConnectionWith(Packet other) {
        return false;
    }

    /** Returns the node that sent the packet. */
    public final Node source() {
        return from().requireNode();
    }

    public final Node destination() {
        return to().requireNode();
    }
}
