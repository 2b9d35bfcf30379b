package dev.heddle.jvm.rewriting;

/** The word at the start of each object, in which HotSpot keeps the object's identity hash. */
public final class ObjectHeader {
    private static final long HEADER = 0;
    private static final long HASH_BITS = Integer.MAX_VALUE;
    private static final long LOCK_BITS = 3;
    private static final long UNLOCKED = 1;
    /** The position of the hash in the header, or -1 if this JVM keeps it elsewhere. */
    private static final int SHIFT = findShift();

    private ObjectHeader() {}

    private static int findShift() {
        Object probe = new Object();
        long before = Memory.UNSAFE.getLong(probe, HEADER);
        int hash = System.identityHashCode(probe);
        long added = Memory.UNSAFE.getLong(probe, HEADER) & ~before;
        int shift = Long.numberOfTrailingZeros(added) - Integer.numberOfTrailingZeros(hash);
        boolean isInHeader = shift > 0 && ((long) hash << shift) == added;
        boolean hasKnownLockBits = (before & LOCK_BITS) == UNLOCKED;
        return isInHeader && hasKnownLockBits ? shift : -1;
    }

    /** Returns true if an object has no identity hash yet, and can be given one. */
    public static boolean lacksHash(Object object) {
        return object != null && lacksHash(Memory.UNSAFE.getLong(object, HEADER));
    }

    private static boolean lacksHash(long header) {
        return SHIFT > 0 && (header & (LOCK_BITS | HASH_BITS << SHIFT)) == UNLOCKED;
    }

    /** Gives an object a hash, unless it already has one. */
    public static void assignHash(Object object, long bits) {
        long hash = Math.max(1, bits & HASH_BITS);
        for (long header = Memory.UNSAFE.getLong(object, HEADER); lacksHash(header);
                header = Memory.UNSAFE.getLong(object, HEADER)) {
            Memory.UNSAFE.compareAndSetLong(object, HEADER, header, header | hash << SHIFT);
        }
    }

    /** Removes an object's hash, unless the object is locked. */
    public static void clearHash(Object object) {
        long header = Memory.UNSAFE.getLong(object, HEADER);
        if (SHIFT > 0 && (header & LOCK_BITS) == UNLOCKED) {
            Memory.UNSAFE.compareAndSetLong(object, HEADER, header, header & ~(HASH_BITS << SHIFT));
        }
    }
}
