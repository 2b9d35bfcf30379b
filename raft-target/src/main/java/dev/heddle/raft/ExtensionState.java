package dev.heddle.raft;

/**
 * The part of a server's state that only features beyond Figure 2 use; immutable.
 *
 * @param hasHeard true if {@code heardNanos} is set
 * @param heardNanos the time when the server last heard from a leader, by its own clock
 * @param incoming the chunks of a snapshot received so far, or null
 * @param leadership the additional state of a leader
 */
record ExtensionState(boolean hasHeard, long heardNanos, IncomingSnapshot incoming, Leadership leadership) {

    static final ExtensionState NOTHING = new ExtensionState(false, 0, null, Leadership.NONE);

    /** Returns true if the server has heard from a leader within the last {@code nanos} nanoseconds. */
    boolean heardWithin(long nanos, long nowNanos) {
        return hasHeard && nowNanos - heardNanos < nanos;
    }

    ExtensionState heardAt(long nowNanos) {
        return hasHeard && nowNanos == heardNanos ? this : new ExtensionState(true, nowNanos, incoming, leadership);
    }

    ExtensionState withIncoming(IncomingSnapshot incoming) {
        return incoming == this.incoming ? this : new ExtensionState(hasHeard, heardNanos, incoming, leadership);
    }

    ExtensionState withLeadership(Leadership leadership) {
        return leadership == this.leadership ? this : new ExtensionState(hasHeard, heardNanos, incoming, leadership);
    }

    /** Returns a hash code that is stable across JVMs, and 0 for the empty state. */
    @Override
    public int hashCode() {
        int hash = hasHeard ? 31 + Long.hashCode(heardNanos) : 0;
        hash = 31 * hash + (incoming == null ? 0 : incoming.data().length() + 1);
        Leadership leads = leadership;
        return leads == Leadership.NONE ? hash : 31 * hash + leads.rounds().hashCode() + Long.hashCode(leads.heard());
    }

    /** Returns the fields that are set, each preceded by a space. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        if (incoming != null) {
            text.append(" incoming=").append(incoming.lastIndex()).append('@').append(incoming.data().length());
        }
        if (leadership.catchUp() != null) {
            text.append(" catchUp=").append(leadership.catchUp().target()).append(" (").append(leadership.catchUp())
                    .append(')');
        }
        if (leadership.transferTo() != null) {
            text.append(" transferTo=").append(leadership.transferTo());
        }
        if (leadership.rounds().current() > 0) {
            text.append(" rounds=").append(leadership.rounds()).append(" reads=").append(leadership.reads().size());
        }
        return text.toString();
    }
}
