package dev.heddle.jvm.statics;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.jvm.rewriting.EnumConstants;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.rewriting.StaticFields;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.ClassInitializer;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadWaits;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The per-process storage for the static fields of one class; see {@link Variable} and {@link StaticFields}. Several
 * simulations can use a class at once.
 *
 * <p>Each process runs the class's initializer for itself. If the variables turn out to be constants, later processes
 * skip the initializer and share the cells, so that immutable objects keep their identity.
 */
public final class ClassStatics {
    private static final ClassValue<ClassStatics> ALL = new ClassValue<>() {
        @Override
        protected ClassStatics computeValue(Class<?> type) {
            return Unsimulated.call(() -> new ClassStatics(type));
        }
    };
    /** The state for a class that is first used outside of a simulation. */
    private static final StaticState OUTSIDE = new StaticState();

    private final List<Object> constants;
    /** True if all processes share these fields when the scenario has a shared database. */
    final boolean isOfDatabase;

    private final Class<?> type;
    private final int nameHash;
    /** The static fields, followed by the fields of each constant. */
    private final List<Variable> variables = new ArrayList<>();
    /** The index of each constant's first variable. */
    private final int[] firstOfConstant;
    /** The nearest superclass with per-process static fields, or null. */
    private final ClassStatics parent;
    /** The class's static initializer, or null if the class itself has no per-process static fields. */
    private final MethodHandle initializer;
    private final InitializerLock initializerLock;
    /** The cells that all processes share, or null. */
    private volatile Object[] constantCells;
    /** True if the field values can differ between processes, because they are mutable or depend on process state. */
    private volatile boolean differs;
    /** True if a variable, or an object reachable from it, can change. */
    private volatile boolean mutable;
    /** The field storage visible outside of a simulation. It belongs to the most recently started initializer. */
    private volatile Object[] latestCells;
    /** The number of initializer runs in progress whose results may yet prove to be constants. */
    private int undecidedRuns;

    private ClassStatics(Class<?> type) {
        this.type = type;
        nameHash = type.getName().hashCode();
        // Compute the identity hash eagerly, because every static field access needs it.
        ObjectHeader.assignHash(this, hashCode());
        isOfDatabase = SpecialCase.EMBEDDED_DATABASE.appliesTo(type.getName()) && !Driver.class.isAssignableFrom(type);
        Class<?> superclass = type.getSuperclass();
        ClassStatics above = superclass == null || superclass.getModule().isNamed() ? null : of(superclass);
        parent = above == null || above.initializer != null ? above : above.parent;
        initializer = type.isArray() || type.getModule().isNamed()
                ? null
                : generated(type, StaticFields.INITIALIZE, void.class);
        constants = initializer != null && type.isEnum()
                ? Stream.of(call(type, EnumConstants.CLASSES, new Class<?>[0])).map(Memory.UNSAFE::allocateInstance)
                        .toList()
                : List.of();
        firstOfConstant = new int[constants.size()];
        if (initializer == null) {
            constantCells = new Object[0];
        } else {
            findVariables();
        }
        initializerLock = InitializerLock.of(type.getClassLoader());
    }

    public static ClassStatics of(Class<?> type) {
        return ALL.get(type);
    }

    /** Returns the enum constants, if each process constructs them separately; otherwise an empty list. */
    public List<Object> constants() {
        return constants;
    }

    String className() {
        return type.getName();
    }

    /** Reports the value of each static field in the cells of one process. */
    void forEachField(Object[] cells, BiConsumer<Variable, Object> field) {
        for (int i = 0; i < variables.size() && variables.get(i).constant() == null; i++) {
            field.accept(variables.get(i), Array.get(cells[i], 0));
        }
    }

    private void findVariables() {
        String layout = call(type, StaticFields.LAYOUT, "");
        variables.addAll(Variable.parse(type, layout, null));
        for (int i = 0; i < constants.size(); i++) {
            Object constant = constants.get(i);
            firstOfConstant[i] = variables.size();
            variables.addAll(Variable.parse(type, layout, constant));
            Class<?> body = constant.getClass();
            if (body != type) {
                variables.addAll(Variable.parse(body, call(body, StaticFields.LAYOUT, ""), constant));
            }
        }
    }

    /** Returns a generated method without parameters, or null. Ignores the methods of superclasses. */
    private static MethodHandle generated(Class<?> owner, String name, Class<?> result) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
            MethodHandle method = lookup.findStatic(owner, name, MethodType.methodType(result));
            return lookup.revealDirect(method).getDeclaringClass() == owner ? method : null;
        } catch (NoSuchMethodException | IllegalAccessException absent) {
            return null;
        }
    }

    /** Calls a generated method without parameters. Returns {@code absent} if the class has no such method. */
    @SuppressWarnings("unchecked")
    private static <T> T call(Class<?> owner, String name, T absent) {
        MethodHandle method = generated(owner, name, absent.getClass());
        try {
            return method == null ? absent : (T) method.invoke();
        } catch (Throwable e) {
            throw e instanceof Error error ? error : new AssertionError("in the fields of " + owner, e);
        }
    }

    /**
     * Returns the running process's cell for an enum constant's field.
     *
     * @param index the position among the constant's fields
     */
    public Object cell(Enum<?> constant, int index) {
        return use()[firstOfConstant[constant.ordinal()] + index];
    }

    /**
     * Returns the index of a field's cell, or -1 if the field is not a variable.
     *
     * @param constant the constant that owns the field, or null for a static field
     */
    public int indexOf(Field field, Enum<?> constant) {
        int first = constant == null || constants.isEmpty() ? 0 : firstOfConstant[constant.ordinal()];
        for (int i = first; i < variables.size() && variables.get(i).constant() == constant; i++) {
            Variable variable = variables.get(i);
            if (variable.owner() == field.getDeclaringClass() && variable.name().equals(field.getName())) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the cells of the calling thread's process. Runs the initializer if the process has not done so. */
    public Object[] use() {
        if (parent != null) {
            parent.use();
        }
        Object[] shared = constantCells;
        if (shared != null) {
            return shared;
        }
        Carrier carrier = Carrier.current();
        return carrier == null ? useOutside() : use(StaticState.holding(type, carrier.process()), carrier);
    }

    private Object[] useOutside() {
        AbstractProcess observed = Carrier.lastObserved();
        if (observed != null) {
            Initialization ofObserved = StaticState.holding(type, observed).classes.get(this);
            if (ofObserved != null) {
                return ofObserved.cells;
            }
        }
        Object[] latest = latestCells;
        return latest != null ? latest : initialize(OUTSIDE, null);
    }

    private Object[] use(StaticState state, Carrier carrier) {
        Initialization initialization = state.classes.get(this);
        boolean isUnfinished = initialization != null && initialization.initial == null;
        if (isUnfinished && initialization.runner != Carrier.ownerOfStack()) {
            awaitInitializer(initialization, carrier.running());
            if (state.classes.get(this) != initialization) {
                // The initializer's node has crashed, so the initializer runs again.
                return use(state, carrier);
            }
        }
        Object[] cells = initialization == null ? initialize(state, carrier) : initialization.cells;
        boolean isInOwnInitializer = initialization != null && carrier.initializer() == initialization;
        if (constantCells == null && !isInOwnInitializer) {
            carrier.dependsOnProcess();
            if (mutable && state.isShared() && carrier.running() != null && carrier.initializer() == null) {
                carrier.runtime().becomesConcurrent();
            }
        }
        return cells;
    }

    private void awaitInitializer(Initialization initialization, SimulatedThread thread) {
        while (initialization.runner != null && thread != null) {
            initialization.waiting.add(thread);
            ThreadWaits.awaitSignal(thread);
        }
        if (initialization.failure != null) {
            NoClassDefFoundError error = new NoClassDefFoundError("Could not initialize class " + type.getName());
            error.initCause(new ExceptionInInitializerError(initialization.failure));
            throw error;
        }
    }

    /**
     * Runs the initializer, unless the values have become constants meanwhile. Returns the cells.
     *
     * @param carrier null outside of a simulation
     */
    private Object[] initialize(StaticState state, Carrier carrier) {
        if (differs) {
            return runInitializer(state, carrier);
        }
        Object user = carrier == null ? Thread.currentThread() : carrier.runtime();
        boolean owns = Unsimulated.call(() -> initializerLock.acquire(user));
        try {
            boolean isUndecided = beginUndecidedRun();
            return isUndecided ? runInitializer(state, carrier) : constantCells;
        } finally {
            endUndecidedRun();
            if (owns) {
                initializerLock.release();
            }
        }
    }

    /**
     * Counts an initializer run, and returns false if the values are already constants. If two runs overlap, each
     * keeps its own values, because its process may already have seen them.
     */
    private synchronized boolean beginUndecidedRun() {
        undecidedRuns++;
        if (undecidedRuns > 1 && constantCells == null) {
            differs = true;
        }
        return constantCells == null;
    }

    private synchronized void endUndecidedRun() {
        assert undecidedRuns > 0 : "an initializer run has ended twice";
        undecidedRuns--;
    }

    private synchronized void shareUnlessDifferent(Object[] cells) {
        if (!differs && constantCells == null) {
            constantCells = cells;
        }
    }

    private Object[] runInitializer(StaticState state, Carrier carrier) {
        Object[] cells = new Object[variables.size()];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = variables.get(i).newCell();
        }
        Initialization initialization = new Initialization(state, type, cells);
        initialization.runner = Carrier.ownerOfStack();
        latestCells = cells;
        ClassInitializer outer = carrier == null ? null : carrier.initializer();
        try {
            if (carrier != null) {
                state.classes.put(this, initialization);
                carrier.initializer(initialization);
            }
            initializer.invokeExact();
        } catch (ProcessEnded crash) {
            state.classes.remove(this);
            throw crash;
        } catch (Throwable thrown) {
            initialization.failure = thrown;
            throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
        } finally {
            initialization.runner = null;
            if (carrier != null) {
                carrier.initializer(outer);
            }
            initialization.waiting.forEach(ThreadWaits::signal);
        }
        Unsimulated.run(() -> initialized(initialization, carrier != null));
        return cells;
    }

    /**
     * Records the values that an initializer produced, and decides whether they are constants.
     *
     * @param watched false if the initializer ran outside of a simulation, so that its effects are unknown
     */
    private void initialized(Initialization initialization, boolean watched) {
        initialization.initial = Stream.of(initialization.cells).map(cell -> Array.get(cell, 0)).toArray();
        for (int i = 0; !differs && i < variables.size(); i++) {
            variables.get(i).writeRealField(initialization.initial[i]);
        }
        if (!mutable && (hasLockOfNode(initialization) || !areImmutable(initialization))) {
            mutable = true;
        }
        if (mutable || initialization.dependsOnProcess) {
            differs = true;
        } else if (watched) {
            shareUnlessDifferent(initialization.cells);
        }
        StaticState ofScenario = initialization.state.defined;
        Initialization defined = ofScenario == null ? null : ofScenario.classes.get(this);
        if (constantCells == null && defined != null && defined.initial != null) {
            copyAssignments(defined, initialization);
        }
    }

    private boolean areImmutable(Initialization initialization) {
        return variables.stream().allMatch(variable -> variable.isFinal() || variable.isTable())
                && Constants.freeze(IntStream.range(0, variables.size()).filter(i -> !variables.get(i).isTable())
                        .mapToObj(i -> initialization.initial[i]).toArray(), initialization);
    }

    /**
     * Returns true if a node with its own static state has created a plain {@code Object}, which is usually a lock.
     * Sharing it as a constant would make all nodes contend for one lock.
     */
    private static boolean hasLockOfNode(Initialization initialization) {
        boolean isOfOneNode = initialization.state.defined != null && !initialization.state.isShared();
        return isOfOneNode && Stream.of(initialization.initial)
                .anyMatch(value -> value != null && value.getClass() == Object.class);
    }

    /**
     * Overwrites the initial values with those that the scenario's method assigned, such as a flag that enables a bug.
     */
    private static void copyAssignments(Initialization defined, Initialization initialization) {
        for (int i = 0; i < initialization.cells.length; i++) {
            Object before = defined.initial[i];
            Object after = Array.get(defined.cells[i], 0);
            boolean boxed = after instanceof Number || after instanceof Boolean || after instanceof Character;
            boolean isUnchanged = boxed ? after.equals(before) : before == after;
            if (!isUnchanged) {
                Array.set(initialization.cells[i], 0, after);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** Returns a hash code without consuming a value from the process's identity hash sequence. */
    @Override
    public int hashCode() {
        return nameHash;
    }
}
