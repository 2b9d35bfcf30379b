package dev.heddle.invariants.raft;

import java.util.Arrays;
import java.util.Objects;

/**
 * All entries that were in any log at any time of one execution. For each index and term, it stores the command and
 * the term of the previous entry, each with the nodes that held it.
 */
final class EntryHistory {
    private static final int NOBODY = -1;
    private static final int FIRST_CAPACITY = 16;

    /** A value at an index and term, with up to two nodes that held it. */
    private static final class Claim {
        final Object value;
        final int first;
        final Claim earlier;
        int second = NOBODY;

        Claim(Object value, int first, Claim earlier) {
            this.value = value;
            this.first = first;
            this.earlier = earlier;
        }

        /** Returns another node that held the value, or {@link #NOBODY}. */
        int heldBesides(int node) {
            return first == node ? second : first;
        }
    }

    /** The entries of one term at one index. */
    private static final class Place {
        final long term;
        final Place other;
        Claim commands;
        Claim termsBefore;

        Place(long term, Place other) {
            this.term = term;
            this.other = other;
        }
    }

    /** A conflicting value and the node that held it. */
    record Other(int node, boolean command, Object value) {}

    /** The entries at each index from {@link #base} on. */
    private Place[] places = new Place[FIRST_CAPACITY];

    private long base;

    /**
     * Adds an entry of a node's log.
     *
     * @param termBefore the term of the previous entry, or {@link RaftLog#UNKNOWN_TERM} if the log lacks it
     * @return a conflicting value that another node held at this index in this term, or null
     */
    Other add(int node, long index, long term, Object command, long termBefore) {
        Place place = place(slot(index), term);
        Claim claim = disputed(place.commands, node, command);
        if (claim != null) {
            return new Other(claim.heldBesides(node), true, claim.value);
        }
        place.commands = claimed(place.commands, node, command);
        if (termBefore == RaftLog.UNKNOWN_TERM) {
            return null;
        }
        claim = disputed(place.termsBefore, node, termBefore);
        if (claim != null) {
            return new Other(claim.heldBesides(node), false, claim.value);
        }
        place.termsBefore = claimed(place.termsBefore, node, termBefore);
        return null;
    }

    /** Returns the slot of an index, after making room for it. */
    private int slot(long index) {
        if (base == 0) {
            base = index;
        } else if (index < base) {
            int by = Math.toIntExact(base - index);
            Place[] moved = new Place[Math.addExact(places.length, by)];
            System.arraycopy(places, 0, moved, by, places.length);
            places = moved;
            base = index;
        }
        int slot = Math.toIntExact(index - base);
        if (slot >= places.length) {
            places = Arrays.copyOf(places, Math.multiplyExact(2, slot));
        }
        return slot;
    }

    private Place place(int slot, long term) {
        for (Place place = places[slot]; place != null; place = place.other) {
            if (place.term == term) {
                return place;
            }
        }
        places[slot] = new Place(term, places[slot]);
        return places[slot];
    }

    /** Returns another node's claim to a different value, or null. */
    private static Claim disputed(Claim latest, int node, Object value) {
        for (Claim claim = latest; claim != null; claim = claim.earlier) {
            if (!Objects.equals(claim.value, value) && claim.heldBesides(node) != NOBODY) {
                return claim;
            }
        }
        return null;
    }

    private static Claim claimed(Claim latest, int node, Object value) {
        for (Claim claim = latest; claim != null; claim = claim.earlier) {
            if (Objects.equals(claim.value, value)) {
                if (claim.first != node && claim.second == NOBODY) {
                    claim.second = node;
                }
                return latest;
            }
        }
        return new Claim(value, node, latest);
    }
}
