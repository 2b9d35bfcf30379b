package dev.heddle.jvm.statics;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/**
 * The source of identity hashes derived from the seed, which make the order of a {@link HashSet} deterministic.
 *
 * <p>HotSpot generates an object's hash when the hash is first needed, and keeps it in the object's header. This class
 * writes its own hash into the header just before that happens. All code then sees the same value for the object,
 * whether or not it is intercepted.
 */
public final class IdentityHashes {
    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return Kind.of(type);
        }
    };

    /**
     * Information about a class.
     *
     * @param name the name without a lambda's numeric suffix
     * @param byIdentity true if the class does not override {@code hashCode}
     */
    private record Kind(String name, boolean byIdentity) {
        static Kind of(Class<?> type) {
            int lambda = type.getName().indexOf("$$Lambda");
            String name = lambda < 0 ? type.getName() : type.getName().substring(0, lambda + 2);
            try {
                return new Kind(name, type.getMethod("hashCode").getDeclaringClass() == Object.class);
            } catch (NoSuchMethodException | NoClassDefFoundError unknown) {
                return new Kind(name, true);
            }
        }
    }

    private IdentityHashes() {}

    /** Gives an object its hash before it is locked, because the header of a locked object cannot be written. */
    public static void beforeLocking(Object object) {
        if (ObjectHeader.lacksHash(object) && (object instanceof Thread || !object.getClass().getModule().isNamed())) {
            assignNext(object, false);
        }
    }

    /** Gives a class a hash derived from its name, unless it already has one. */
    public static void assignByName(Class<?> type) {
        ObjectHeader.assignHash(type, hashOfName(type));
    }

    /** Returns an object whose hash follows from a class's name, even if the class already has another hash. */
    public static Object hashedByName(Class<?> type) {
        assignByName(type);
        Object substitute = new Object();
        ObjectHeader.assignHash(substitute, hashOfName(type));
        return substitute;
    }

    private static long hashOfName(Class<?> type) {
        return Mix64.mix(type.getName().hashCode());
    }

    /**
     * Gives a new class loader and its unnamed module fixed hashes. Libraries put the first into the names of threads,
     * and the JDK shows the second in access error messages.
     */
    public static void assignToNewLoader(ClassLoader loader) {
        // The constructor of ClassLoader has asked for a hash, but only to make a name of it.
        ObjectHeader.clearHash(loader);
        ObjectHeader.assignHash(loader, 1);
        ObjectHeader.assignHash(loader.getUnnamedModule(), 1);
    }

    /** Returns the identity hash of an object, or 0 if it has none yet. */
    public static int existing(Object object) {
        return ObjectHeader.lacksHash(object) ? 0 : System.identityHashCode(object);
    }

    /**
     * Gives an object the next hash of the running process.
     *
     * @param always true if the identity hash is needed even if the class overrides {@code hashCode}
     */
    public static void assignNext(Object object, boolean always) {
        if (object instanceof Enum<?> constant) {
            ObjectHeader.assignHash(object, Mix64.mix(constant.name().hashCode()));
            return;
        }
        if (object instanceof Class<?> type) {
            assignByName(type);
            return;
        }
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return;
        }
        // Leave the simulation, because looking up the class hashes objects, which would call this method again.
        ThreadRuntime runtime = carrier.runtime();
        SimulatedThread running = carrier.running();
        AbstractProcess process = carrier.process();
        carrier.leave();
        try {
            Kind kind = KINDS.get(object.getClass());
            if (always || kind.byIdentity()) {
                ObjectHeader.assignHash(object, next(carrier, process, running, kind.name()));
                if (running != null) {
                    process.recordHashOf(kind.name());
                }
            }
        } finally {
            carrier.enter(runtime, running);
        }
    }

    private static long next(Carrier carrier, AbstractProcess process, SimulatedThread running, String name) {
        if (carrier.initializer() != null && !carrier.runsSharedInitializer()) {
            return carrier.initializer().nextHash(name);
        }
        StaticState state = StaticState.of(process);
        return running == null || process.node() == null
                ? state.otherHashes.next(name, 0)
                : state.hashes.next(name, state.seed());
    }

    /**
     * A source of identity hashes. Each class has its own counter, so that the hashes of the application's objects
     * do not depend on the objects that the JDK hashes during its lazy initialization.
     */
    static final class Sequence {

        private final Map<String, int[]> counts = new HashMap<>();

        /**
         * Returns the next hash for an object of a class. The first hash of each class ignores the seed, because its
         * object may be a singleton that outlives the execution.
         */
        long next(String className, long seed) {
            int[] count = counts.get(className);
            if (count == null) {
                count = new int[1];
                counts.put(className, count);
            }
            int index = count[0];
            count[0]++;
            boolean seeded = index > 0 && !SpecialCase.HASHED_WITHOUT_SEED.appliesTo(className);
            return Mix64.mix((seeded ? seed : 0) + className.hashCode(), index);
        }
    }
}
