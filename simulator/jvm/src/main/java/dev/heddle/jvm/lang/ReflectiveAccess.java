package dev.heddle.jvm.lang;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.StaticFields;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.statics.ClassStatics;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The interceptors that redirect reflection, handles and {@code Unsafe} to the cells of {@linkplain Variable
 * variables}.
 */
public final class ReflectiveAccess {
    private static final String LOOKUP = "java.lang.invoke.MethodHandles$Lookup.";
    private static final String ATOMIC = "java.util.concurrent.atomic.Atomic";
    private static final String FIELD = "java.lang.reflect.Field.";

    private ReflectiveAccess() {}

    /** Returns the running process's cell for a field, or null if the field is not a variable. */
    static Object cell(Field field, Object receiver) {
        Enum<?> constant = Modifier.isStatic(field.getModifiers()) ? null : (Enum<?>) receiver;
        ClassStatics statics =
                ClassStatics.of(constant == null ? field.getDeclaringClass() : constant.getDeclaringClass());
        int index = statics.indexOf(field, constant);
        return index < 0 ? null : statics.use()[index];
    }

    public static boolean isVariable(Field field) {
        Class<?> type = field.getDeclaringClass();
        if (type.getModule().isNamed()) {
            return false;
        } else if (Modifier.isStatic(field.getModifiers())) {
            return ClassStatics.of(type).indexOf(field, null) >= 0;
        }
        return Enum.class.isAssignableFrom(type)
                && !ClassStatics.of(type.isEnum() ? type : type.getSuperclass()).constants().isEmpty();
    }

    /**
     * Returns the accessor through which a {@link Field} reads and writes, after it has checked the caller's access.
     */
    @Intercept.Body(value = {FIELD + "getFieldAccessor", FIELD + "getOverrideFieldAccessor"}, when = "isVariable")
    public static Object accessor(Field field) {
        return Unsimulated.call(() -> Proxy.newProxyInstance(ReflectiveAccess.class.getClassLoader(),
                new Class<?>[] {Class.forName(Object.class.getModule(), "jdk.internal.reflect.FieldAccessor")},
                (proxy, method, arguments) -> access(field, method, arguments)));
    }

    /**
     * Runs a method such as {@code getInt} on a cell. {@link Array} has the same methods, and applies the same
     * conversions.
     */
    private static Object access(Field field, Method method, Object[] arguments) throws Throwable {
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        if (!isStatic && !field.getDeclaringClass().isAssignableFrom(arguments[0].getClass())) {
            throw new IllegalArgumentException("Can not access " + field + " in " + arguments[0].getClass().getName());
        }
        Object cell = cell(field, arguments[0]);
        try {
            if (arguments.length == 1) {
                return Array.class.getMethod(method.getName(), Object.class, int.class).invoke(null, cell, 0);
            }
            Object value = arguments[1];
            if (isStatic && Modifier.isFinal(field.getModifiers())) {
                throw new IllegalAccessException("Can not set " + field);
            } else if (value != null && !field.getType().isPrimitive() && !field.getType().isInstance(value)) {
                throw new IllegalArgumentException("Can not set " + field + " to " + value.getClass().getName());
            }
            return Array.class.getMethod(method.getName(), Object.class, int.class, method.getParameterTypes()[1])
                    .invoke(null, cell, 0, value);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    public static boolean mayBeRewritten(Class<?> type) {
        return !type.getModule().isNamed();
    }

    /** Hides the methods added by rewriting, and sorts the others: HotSpot's order differs between runs. */
    @Intercept.Body(value = "jdk.internal.reflect.Reflection.filterMethods", when = "mayBeRewritten")
    public static Method[] withoutGenerated(Class<?> type, Method[] methods) {
        List<Method> original = new ArrayList<>();
        for (Method method : methods) {
            if (!method.getName().startsWith(StaticFields.GENERATED_PREFIX)) {
                original.add(method);
            }
        }
        original.sort(Comparator.comparing(Method::getName).thenComparing(Method::toString));
        return original.toArray(new Method[0]);
    }

    @Intercept.Call(value = LOOKUP + "findStaticGetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findStaticGetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return divert(lookup.findStaticGetter(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "findStaticSetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findStaticSetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return divert(lookup.findStaticSetter(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "findGetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findGetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return divert(lookup.findGetter(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "findSetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findSetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return divert(lookup.findSetter(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "unreflectGetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle getter(MethodHandles.Lookup lookup, Field field) throws ReflectiveOperationException {
        return divert(lookup.unreflectGetter(field));
    }

    @Intercept.Call(value = LOOKUP + "unreflectSetter", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle setter(MethodHandles.Lookup lookup, Field field) throws ReflectiveOperationException {
        return divert(lookup.unreflectSetter(field));
    }

    /** Returns the generated getter or setter of a variable, or the real handle for any other field. */
    static MethodHandle divert(MethodHandle real) throws ReflectiveOperationException {
        Field field = MethodHandles.reflectAs(Field.class, real);
        String prefix = real.type().returnType() == void.class ? StaticFields.SETTER : StaticFields.GETTER;
        Class<?> owner = field.getDeclaringClass();
        return isVariable(field)
                ? MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                        .findStatic(owner, prefix + field.getName(), real.type())
                : real;
    }

    @Intercept.Call(value = LOOKUP + "findStaticVarHandle", by = Intercept.Callers.CODE_UNDER_TEST)
    public static VarHandle findVarHandle(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        return divert(lookup.findStaticVarHandle(owner, name, type),
                MethodHandles.reflectAs(Field.class, lookup.findStaticGetter(owner, name, type)));
    }

    @Intercept.Call(value = LOOKUP + "unreflectVarHandle", by = Intercept.Callers.CODE_UNDER_TEST)
    public static VarHandle varHandle(MethodHandles.Lookup lookup, Field field) throws ReflectiveOperationException {
        beforeAtomicAccess(field.getDeclaringClass(), field.getName());
        return divert(lookup.unreflectVarHandle(field), field);
    }

    /** Returns a handle to the running process's cell for a static variable, or the real handle for any other field. */
    private static VarHandle divert(VarHandle real, Field field) throws ReflectiveOperationException {
        Object cell = staticCell(field);
        if (cell == null) {
            return real;
        }
        return MethodHandles.insertCoordinates(MethodHandles.arrayElementVarHandle(cell.getClass()), 0, cell, 0);
    }

    @Intercept.Call(value = "sun.misc.Unsafe.staticFieldBase", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Object base(Object unsafe, Field field) {
        Object cell = staticCell(field);
        return cell == null ? Memory.UNSAFE.staticFieldBase(field) : cell;
    }

    @Intercept.Call(value = "sun.misc.Unsafe.staticFieldOffset", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long offset(Object unsafe, Field field) throws ReflectiveOperationException {
        Object cell = staticCell(field);
        return cell == null
                ? Memory.UNSAFE.staticFieldOffset(field)
                : (int) unsafe.getClass().getMethod("arrayBaseOffset", Class.class).invoke(unsafe, cell.getClass());
    }

    /** Blocks atomic access to an enum constant's field, which would bypass the process's cell. */
    @Intercept.BeforeCall(value = {ATOMIC + "IntegerFieldUpdater.newUpdater", ATOMIC + "LongFieldUpdater.newUpdater"},
            by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeAtomicAccess(Class<?> owner, String name) {
        if (Enum.class.isAssignableFrom(owner) && Stream.of(owner.getDeclaredFields())
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0)
                .anyMatch(field -> field.getName().equals(name) && isVariable(field))) {
            throw Carrier.refusal("used an updater, a VarHandle or Unsafe on the field " + name + " of an enum",
                    "keep the value in an AtomicReference, an AtomicInteger or an AtomicLong");
        }
    }

    @Intercept.BeforeCall(value = ATOMIC + "ReferenceFieldUpdater.newUpdater", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeReferenceUpdater(Class<?> owner, Class<?> type, String name) {
        beforeAtomicAccess(owner, name);
    }

    @Intercept.BeforeCall(value = LOOKUP + "findVarHandle", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeVarHandle(MethodHandles.Lookup lookup, Class<?> owner, String name) {
        beforeAtomicAccess(owner, name);
    }

    /**
     * Blocks offset lookups for an enum constant's volatile fields. Allows other fields, because libraries that measure
     * objects ask for the offsets of all fields.
     */
    @Intercept.BeforeCall(value = "sun.misc.Unsafe.objectFieldOffset", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeOffset(Object unsafe, Field field) {
        if (Modifier.isVolatile(field.getModifiers())) {
            beforeAtomicAccess(field.getDeclaringClass(), field.getName());
        }
    }

    private static Object staticCell(Field field) {
        return Modifier.isStatic(field.getModifiers()) ? cell(field, null) : null;
    }
}
