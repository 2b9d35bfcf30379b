package dev.heddle.jvm.lang;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.thread.Carrier;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The order of classes in the JDK's hash tables.
 *
 * <p>A class that was loaded before Heddle has a hash from the JVM's class archive or from the JVM itself. That hash
 * cannot be replaced, because existing tables depend on it. Instead, a table that is empty when a simulation first
 * gives it a class places all classes by their names from then on, whichever thread uses it.
 */
public final class ClassKeys {
    /** The identity hash that marks such a table. The JDK's classes cannot be given a field. */
    private static final int BY_NAME = 0x4EDD1EC1;

    private static final Class<?> SET_OF = Set.of(1, 2, 3).getClass();
    private static final long SET_OF_SLOTS = Memory.offset(SET_OF, "elements");
    private static final long MAP_OF_SLOTS = Memory.offset(Map.of(1, 1, 2, 2).getClass(), "table");
    private static final long HASH_MAP_SIZE = Memory.offset(HashMap.class, "size");
    private static final long WEAK_MAP_SIZE = Memory.offset(WeakHashMap.class, "size");
    private static final long CONCURRENT_MAP_SLOTS = Memory.offset(ConcurrentHashMap.class, "table");

    private ClassKeys() {}

    /** Returns the object whose hash decides where a table keeps a class. Called on every thread. */
    static Object hashedFor(Class<?> type, Object table) {
        if (ObjectHeader.lacksHash(table) && Carrier.current() != null && isEmpty(table)) {
            ObjectHeader.assignHash(table, BY_NAME);
        }
        return placesByName(table) ? IdentityHashes.hashedByName(type) : type;
    }

    public static boolean placesByName(Object table) {
        return !ObjectHeader.lacksHash(table) && System.identityHashCode(table) == BY_NAME;
    }

    /** Reads the fields, because a subclass may override the methods, and a table may be under construction. */
    private static boolean isEmpty(Object table) {
        if (table instanceof HashMap) {
            return Memory.UNSAFE.getInt(table, HASH_MAP_SIZE) == 0;
        }
        if (table instanceof WeakHashMap) {
            return Memory.UNSAFE.getInt(table, WEAK_MAP_SIZE) == 0;
        }
        if (table instanceof ConcurrentHashMap) {
            // Its size is still 0 while another thread inserts the first key.
            return Memory.UNSAFE.getReference(table, CONCURRENT_MAP_SLOTS) == null;
        }
        if (table instanceof IdentityHashMap<?, ?> map) {
            // An instance of a subclass never counts as empty, because copy() could not clone it.
            return map.getClass() == IdentityHashMap.class && map.isEmpty();
        }
        long slots = table.getClass() == SET_OF ? SET_OF_SLOTS : MAP_OF_SLOTS;
        for (Object slot : (Object[]) Memory.UNSAFE.getReference(table, slots)) {
            if (slot != null) {
                return false;
            }
        }
        return true;
    }

    /** Inserts the keys anew. The original method would copy their positions, but not the mark. */
    @Intercept.Body(value = "java.util.IdentityHashMap.clone", when = "placesByName")
    public static Object copy(IdentityHashMap<?, ?> map) {
        return new IdentityHashMap<>(map);
    }
}
