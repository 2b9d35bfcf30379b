package dev.heddle.jvm;

import dev.heddle.harness.disk.PowerLoss;
import dev.heddle.jvm.rewriting.EnumConstants;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.StaticFields;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The static fields of one class, which are loaded with the values of the process that uses the class; see
 * {@link StaticFields}.
 *
 * <p>Each process runs the class's initializer for itself. If the fields turn out to be constants, later processes skip
 * the initializer, so that immutable objects keep their identity. If a class has static fields that are not constants,
 * its class loader can serve only one simulation at a time.
 */
final class ClassStatics {
    private static final ClassValue<ClassStatics> ALL = new ClassValue<>() {
        @Override
        protected ClassStatics computeValue(Class<?> type) {
            return SimulatedJvm.outside(() -> new ClassStatics(type));
        }
    };
    /** The state for a class that is first used outside of a simulation. */
    private static final StaticState OUTSIDE = new StaticState();

    /** The constants of an enum that each process constructs; otherwise empty. */
    final List<Object> constants;

    private final Class<?> type;
    private final List<Variable> variables;

    /** The fields of interfaces that code has read through this type, by their names. */
    private final Map<String, Variable.OfInterface> interfaceFields = new ConcurrentHashMap<>();
    /** The nearest superclass whose static fields belong to a process, or null. */
    private final ClassStatics parent;
    /** Null if the class itself has no static fields that belong to a process. */
    private final MethodHandle save;
    private final MethodHandle load;
    private final MethodHandle initializer;
    private final Object[] defaults;
    private final AtomicReference<Object> firstUser = new AtomicReference<>();
    /** True once the first user has run the initializer. */
    private volatile boolean firstUseEnded;
    private volatile boolean constant;
    /** True if a field, or an object that it leads to, can change. */
    private boolean mutable;
    /** True if any run of the initializer has depended on its process. */
    private boolean varies;
    /** The initialization whose values the fields hold now, or null. */
    private Initialization loaded;

    private ClassStatics(Class<?> type) {
        this.type = type;
        Class<?> superclass = type.getSuperclass();
        ClassStatics above = superclass == null || superclass.getModule().isNamed() ? null : of(superclass);
        parent = above == null || above.save != null ? above : above.parent;
        save = type.isArray() || type.getModule().isNamed()
                ? null
                : method(StaticFields.SAVE, MethodType.methodType(Object[].class));
        load = save == null ? null : method(StaticFields.LOAD, MethodType.methodType(void.class, Object[].class));
        initializer = save == null ? null : method(StaticFields.INITIALIZE, MethodType.methodType(void.class));
        constants = save != null && type.isEnum() ? allocateConstants() : List.of();
        variables = save == null ? List.of() : Variable.of(type, constants);
        defaults = save == null ? null : save();
        constant = save == null;
    }

    static ClassStatics of(Class<?> type) {
        return ALL.get(type);
    }

    /** Returns a generated method of this class, or null. Ignores the generated methods of superclasses. */
    private MethodHandle method(String name, MethodType signature) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            MethodHandle method = lookup.findStatic(type, name, signature);
            return lookup.revealDirect(method).getDeclaringClass() == type ? method : null;
        } catch (NoSuchMethodException | IllegalAccessException absent) {
            return null;
        }
    }

    private List<Object> allocateConstants() {
        try {
            return Stream.of((Class<?>[]) method(EnumConstants.CLASSES, MethodType.methodType(Class[].class)).invoke())
                    .map(Memory.UNSAFE::allocateInstance).toList();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns a field that this interface declares, or that this type inherits from an interface. */
    Variable.OfInterface interfaceField(String name) {
        Variable.OfInterface known = interfaceFields.get(name);
        return known != null ? known : SimulatedJvm.outside(() -> interfaceFields.computeIfAbsent(name, this::lookUp));
    }

    private Variable.OfInterface lookUp(String name) {
        try {
            return of(type.getField(name).getDeclaringClass()).variables.stream().map(Variable.OfInterface.class::cast)
                    .filter(variable -> variable.field.getName().equals(name)).findFirst().orElseThrow();
        } catch (NoSuchFieldException e) {
            throw new NoSuchFieldError(name);
        }
    }

    /** Returns true if the initializer has run and left only constants. */
    boolean isConstant() {
        return constant;
    }

    /** Makes the fields show the values of the calling thread's process. */
    void use() {
        if (parent != null) {
            parent.use();
        }
        if (!constant) {
            Carrier carrier = Carrier.current();
            Object user = carrier == null ? Thread.currentThread() : carrier.jvm;
            boolean first = !firstUseEnded && isFirst(user);
            try {
                if (!constant && (carrier != null || loaded == null)) {
                    use(carrier == null ? OUTSIDE : carrier.jvm.staticsOf(type, carrier.process()), carrier);
                }
            } finally {
                if (first) {
                    firstUseEnded = true;
                    firstUser.set(this);
                }
            }
        }
    }

    /**
     * Returns true for the first user of the class. Other simulations wait for the end of its initializer, so that they
     * can share a class loader whose classes have only constants.
     */
    private boolean isFirst(Object user) {
        boolean first = firstUser.compareAndSet(null, user);
        while (!firstUseEnded && firstUser.get() != user) {
            Thread.yield();
        }
        return first;
    }

    /** @param carrier null outside of a simulation */
    private void use(StaticState state, Carrier carrier) {
        Initialization own = loaded != null && loaded.state == state ? loaded : state.classes.get(this);
        if (own == null) {
            own = new Initialization(state, type, defaults);
            initialize(own, carrier);
        } else if (own.initial == null && own.runner != Thread.currentThread()) {
            awaitInitializer(own, carrier == null ? null : carrier.running);
            if (carrier != null && state.classes.get(this) != own) {
                // The initializer's node has crashed, so it runs again.
                use(state, carrier);
                return;
            }
        }
        activate(own);
        if (!constant && carrier != null && carrier.initialization != own) {
            carrier.dependsOnProcess();
            if (mutable && state.shared && carrier.running != null && carrier.initialization == null) {
                carrier.jvm.becomesConcurrent();
            }
        }
    }

    private void awaitInitializer(Initialization own, SimulatedThread thread) {
        while (own.runner != null && thread != null) {
            own.waiting.add(thread);
            thread.await(SimulatedThread.State.PARKED, SimulatedThread.FOREVER);
        }
        if (own.failure != null) {
            NoClassDefFoundError error = new NoClassDefFoundError("Could not initialize class " + type.getName());
            error.initCause(new ExceptionInInitializerError(own.failure));
            throw error;
        }
    }

    private void initialize(Initialization own, Carrier carrier) {
        if (carrier != null) {
            own.state.classes.put(this, own);
        }
        activate(own);
        own.runner = Thread.currentThread();
        Initialization outer = carrier == null ? null : carrier.initialization;
        try {
            if (carrier != null) {
                carrier.initialization = own;
            }
            initializer.invokeExact();
        } catch (PowerLoss crash) {
            own.state.classes.remove(this);
            loaded = null;
            throw crash;
        } catch (Throwable thrown) {
            own.failure = thrown;
            throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
        } finally {
            own.runner = null;
            if (carrier != null) {
                carrier.initialization = outer;
            }
            own.waiting.stream().filter(thread -> thread.state == SimulatedThread.State.PARKED)
                    .forEach(SimulatedThread::wake);
        }
        initialized(own, carrier != null);
    }

    /**
     * Records the values that an initializer has left, and decides if they are constants.
     *
     * @param watched false if the initializer ran outside of a simulation, so that its effects are unknown
     */
    private void initialized(Initialization own, boolean watched) {
        activate(own);
        own.initial = save();
        mutable = mutable || hasLockOfNode(own)
                || !SimulatedJvm.outside(() -> areFinal() && Constants.freeze(withoutTables(own.initial), own));
        constant = watched && !mutable && !own.dependsOnProcess && !varies;
        varies |= own.dependsOnProcess;
        Initialization defined = own.state.defined == null ? null : own.state.defined.classes.get(this);
        if (!constant && defined != null && defined.initial != null) {
            load(assigned(defined, own.initial.clone()));
        }
    }

    /** Leaves out the arrays that a compiler generates for an enum or a switch, which are never changed. */
    private Object[] withoutTables(Object[] values) {
        List<Object> tables = Stream.of(type.isEnum() || type.isSynthetic() ? type.getDeclaredFields() : new Field[0])
                .filter(field -> field.isSynthetic() && field.getType().isArray())
                .map(field -> Memory.UNSAFE.getReference(
                        Memory.UNSAFE.staticFieldBase(field), Memory.UNSAFE.staticFieldOffset(field)))
                .toList();
        return Stream.of(values).filter(value -> tables.stream().noneMatch(table -> table == value)).toArray();
    }

    /** Returns true if a node's own JVM has created a plain object. As a constant, it would be a lock of all nodes. */
    private static boolean hasLockOfNode(Initialization own) {
        return own.state.defined != null && !own.state.shared
                && Stream.of(own.initial).anyMatch(value -> value != null && value.getClass() == Object.class);
    }

    /** Overwrites the initial values with those that the scenario's method has assigned, such as a switch for a bug. */
    private static Object[] assigned(Initialization defined, Object[] values) {
        for (int i = 0; i < values.length; i++) {
            Object before = defined.initial[i];
            Object after = defined.values[i];
            boolean boxed = after instanceof Number || after instanceof Boolean || after instanceof Character;
            values[i] = before == after || boxed && after.equals(before) ? values[i] : after;
        }
        return values;
    }

    private void activate(Initialization own) {
        if (loaded != own && !constant) {
            if (loaded != null) {
                loaded.values = save();
            }
            load(own.values);
            loaded = own;
        }
    }

    private boolean areFinal() {
        try {
            return (boolean) method(StaticFields.ARE_FINAL, MethodType.methodType(boolean.class)).invokeExact();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private Object[] save() {
        try {
            Object[] fields = (Object[]) save.invokeExact();
            Object[] values = Arrays.copyOf(fields, fields.length + variables.size());
            for (int i = 0; i < variables.size(); i++) {
                values[fields.length + i] = variables.get(i).get();
            }
            return values;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private void load(Object[] values) {
        try {
            load.invokeExact(values);
            for (int i = 0; i < variables.size(); i++) {
                variables.get(i).set(values[values.length - variables.size() + i]);
            }
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private Error unchecked(Throwable thrown) {
        return thrown instanceof Error error ? error : new AssertionError("in the fields of " + type, thrown);
    }
}
