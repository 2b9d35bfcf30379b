package dev.heddle.examples.opendaylight;

import org.opendaylight.controller.cluster.raft.messages.Payload;

/** A command that sets the value of a key. Also serves as the payload of the replicated log entry. */
final class Put extends Payload {
    private static final long serialVersionUID = 1;

    final String key;
    final int value;

    Put(String key, int value) {
        this.key = key;
        this.value = value;
    }

    @Override
    public int size() {
        return key.length() + Integer.BYTES;
    }

    @Override
    public int serializedSize() {
        return size();
    }

    @Override
    protected Object writeReplace() {
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Put put && put.key.equals(key) && put.value == value;
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + value;
    }

    @Override
    public String toString() {
        return "put " + key + "=" + value;
    }
}
