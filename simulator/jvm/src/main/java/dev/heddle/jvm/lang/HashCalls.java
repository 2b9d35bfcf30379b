package dev.heddle.jvm.lang;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.thread.Carrier;

/** The calls that need the identity hash of an object; see {@link IdentityHashes}. */
public final class HashCalls {
    private HashCalls() {}

    @Intercept.BeforeCall("java.lang.Object.hashCode")
    public static void beforeHashCode(Object object) {
        boolean isValue = object instanceof String || object instanceof Number || object instanceof Record;
        if (!isValue && ObjectHeader.lacksHash(object)) {
            IdentityHashes.assignNext(object, false);
        }
    }

    @Intercept.BeforeCall("java.lang.System.identityHashCode")
    public static void beforeIdentityHashCode(Object object) {
        if (ObjectHeader.lacksHash(object)) {
            IdentityHashes.assignNext(object, true);
        }
    }

    /**
     * Replaces {@code toString} for engine and property code, printing a constant instead of the hash. Some strings are
     * created only when an execution is recorded, so creating one must not use up a hash.
     */
    @Intercept.Body(value = "java.lang.Object.toString", when = "isObserving")
    public static String textWithoutHash(Object object) {
        return object.getClass().getName() + "@0000000";
    }

    public static boolean isObserving() {
        Carrier carrier = Carrier.current();
        return carrier != null && carrier.running() == null;
    }
}
