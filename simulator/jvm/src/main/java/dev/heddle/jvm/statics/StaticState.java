package dev.heddle.jvm.statics;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.thread.AbstractProcess;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The state that all threads of a JVM share: static fields, system properties, and the counters behind identity hashes
 * and thread names.
 */
public final class StaticState {
    /** Replacements for the system properties that reveal the real kernel, or the compiler flags of Heddle's JVM. */
    private static final Map<String, String> FIXED_PROPERTIES =
            new TreeMap<>(Map.of("os.version", "6.1.0-heddle", "java.vm.info", "mixed mode"));

    /** The parent state in which the scenario was defined, or null for the parent itself. */
    final StaticState defined;
    final Map<ClassStatics, Initialization> classes = new HashMap<>();
    /** The identity hashes of the application's objects. */
    final IdentityHashes.Sequence hashes = new IdentityHashes.Sequence();
    /**
     * The identity hashes that observers and the background process ask for. A separate sequence keeps them from
     * affecting {@link #hashes}.
     */
    final IdentityHashes.Sequence otherHashes = new IdentityHashes.Sequence();
    private final boolean shared;
    private final Region region;
    private final LongSupplier seed;
    private final Map<String, Integer> counters = new HashMap<>();
    private final IdentityHashMap<Object, Integer> countersOfObjects = new IdentityHashMap<>();
    private final Map<String, Object> values = new HashMap<>();
    private final IdentityHashMap<Object, Long> threadIds = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Object> locks = new IdentityHashMap<>();
    private Properties properties;
    private long observedDraws;

    private StaticState(StaticState defined, LongSupplier seed, boolean shared, Region region) {
        this.region = region;
        this.defined = defined;
        this.seed = seed;
        this.shared = shared;
    }

    /** Creates the state in which a scenario is defined. */
    public StaticState() {
        this(Region.FIXED);
    }

    /** Creates the initial state for JVMs with the given locale and time zone. */
    public StaticState(Region region) {
        this(null, () -> 0, false, region);
    }

    /**
     * Returns the state of a new JVM. It inherits the system properties of this state, and the values that were
     * assigned to static fields after their classes were initialized.
     *
     * @param seed returns a seed for everything that differs between JVM launches
     * @param byAllNodes true if the nodes of an execution share the JVM
     */
    public StaticState restarted(LongSupplier seed, boolean byAllNodes) {
        return new StaticState(this, seed, byAllNodes, region);
    }

    static StaticState of(AbstractProcess process) {
        return ((StaticStateOwner) process).statics();
    }

    /** Returns the state that holds the fields of a class for a process. */
    public static StaticState holding(Class<?> type, AbstractProcess process) {
        StaticStateOwner owner = (StaticStateOwner) process;
        StaticState ofDatabase = owner.databaseStatics();
        return ofDatabase != null && ClassStatics.of(type).isOfDatabase ? ofDatabase : owner.statics();
    }

    /** Reports the static fields that a process has initialized for itself, in the order of their classes' names. */
    public static void forEachField(AbstractProcess process, BiConsumer<Variable, Object> field) {
        Map<ClassStatics, Initialization> classes = of(process).classes;
        classes.keySet().stream().sorted(Comparator.comparing(ClassStatics::className))
                .forEach(statics -> statics.forEachField(classes.get(statics).cells, field));
    }

    /** Returns true if several nodes use this state. */
    public boolean isShared() {
        return shared;
    }

    public Region region() {
        return region;
    }

    public long seed() {
        return seed.getAsLong();
    }

    /** Returns 64 random bits for code that must not affect the execution. */
    long drawAside() {
        return Mix64.mix(seed(), ++observedDraws);
    }

    /** Returns the next value of a counter, starting from 0. */
    public int next(String counter) {
        return counters.merge(counter, 1, Integer::sum) - 1;
    }

    /** Returns the next value of an object's counter, starting from 0. */
    public int nextOf(Object owner) {
        return countersOfObjects.merge(owner, 1, Integer::sum) - 1;
    }

    /** Undoes the last call to {@link #next}. */
    public void giveBack(String counter) {
        counters.merge(counter, -1, Integer::sum);
    }

    /** Returns the id of a thread. Ids are assigned in the order in which the application asks for them. */
    public long threadId(Thread thread) {
        // The id 1 belongs to engine and property code.
        return threadIds.computeIfAbsent(thread, unknown -> threadIds.size() + 2L);
    }

    /** Returns the substitute lock for an object that all processes share. */
    public Object lockOf(Object shared) {
        return locks.computeIfAbsent(shared, unknown -> new Object());
    }

    /** Returns the replacement for a static JDK field, and creates it on first use. */
    public Object value(String name, Supplier<?> initial) {
        Object known = values.get(name);
        if (known == null) {
            known = initial.get();
            values.put(name, known);
        }
        return known;
    }

    /** Returns the system properties of a JVM whose system class loader is {@code loader}. */
    public Properties properties(Properties real, ClassLoader loader) {
        if (properties == null) {
            properties = (Properties) (defined == null ? real : defined.properties(real, loader)).clone();
            if (defined == null) {
                properties.putAll(FIXED_PROPERTIES);
                properties.putAll(region.properties());
            }
            if (loader instanceof RewriterOwner owner) {
                properties.put("java.class.path", owner.classPath());
            }
        }
        return properties;
    }

    /** Replaces the system properties. Null restores those that the JVM started with. */
    public void replace(Properties others) {
        properties = others;
    }

    /** Returns a setting that was made in this JVM or while the scenario was defined, or null. */
    public Object setting(String name) {
        Object own = values.get(name);
        if (own != null) {
            return own;
        }
        return defined == null ? null : defined.setting(name);
    }

    public void set(String name, Object setting) {
        values.put(name, setting);
    }
}
