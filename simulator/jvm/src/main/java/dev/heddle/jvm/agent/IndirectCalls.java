package dev.heddle.jvm.agent;

import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.rewriting.Intercept;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The interceptions that apply {@link Intercept.Call} and {@link Intercept.BeforeCall} to reflective and method handle
 * calls, which have no call site to rewrite.
 */
public final class IndirectCalls {
    private static final String LOOKUP = "java.lang.invoke.MethodHandles$Lookup.";

    private IndirectCalls() {}

    /** Runs the handler that precedes a call, if there is one. Returns true if another handler replaces the call. */
    public static boolean prepare(Method method, Object receiver, Object[] arguments)
            throws ReflectiveOperationException {
        if (!method.getDeclaringClass().getModule().isNamed() || !Instructions.isSimulated()
                || (!Modifier.isStatic(method.getModifiers()) && !method.getDeclaringClass().isInstance(receiver))) {
            return false;
        }
        Method before = Agent.HANDLERS.before(method);
        if (before != null) {
            before.invoke(null, Arrays.copyOf(values(method, receiver, arguments), before.getParameterCount()));
        }
        return Agent.HANDLERS.insteadOf(method) != null;
    }

    @Intercept.Body(value = "java.lang.reflect.Method.invoke", when = "prepare")
    public static Object invoke(Method method, Object receiver, Object[] arguments)
            throws IllegalAccessException, InvocationTargetException {
        return Agent.HANDLERS.insteadOf(method).invoke(null, values(method, receiver, arguments));
    }

    private static Object[] values(Method method, Object receiver, Object[] arguments) {
        List<Object> values = new ArrayList<>(arguments == null ? List.of() : Arrays.asList(arguments));
        if (!Modifier.isStatic(method.getModifiers())) {
            values.add(0, receiver);
        }
        return values.toArray();
    }

    @Intercept.Call(value = LOOKUP + "findStatic", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findStatic(MethodHandles.Lookup lookup, Class<?> owner, String name, MethodType type)
            throws ReflectiveOperationException {
        return intercepted(lookup.findStatic(owner, name, type), publicMethod(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "findVirtual", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle findVirtual(MethodHandles.Lookup lookup, Class<?> owner, String name, MethodType type)
            throws ReflectiveOperationException {
        return intercepted(lookup.findVirtual(owner, name, type), publicMethod(owner, name, type));
    }

    @Intercept.Call(value = LOOKUP + "unreflect", by = Intercept.Callers.CODE_UNDER_TEST)
    public static MethodHandle unreflect(MethodHandles.Lookup lookup, Method method)
            throws ReflectiveOperationException {
        return intercepted(lookup.unreflect(method), method);
    }

    /** Returns a public method, or null if there is none. Methods that are not public are never intercepted. */
    private static Method publicMethod(Class<?> owner, String name, MethodType type) {
        try {
            return owner.getMethod(name, type.parameterArray());
        } catch (NoSuchMethodException | NoClassDefFoundError other) {
            return null;
        }
    }

    private static MethodHandle intercepted(MethodHandle real, Method method) throws IllegalAccessException {
        if (method == null || !method.getDeclaringClass().getModule().isNamed()) {
            return real;
        }
        MethodType type = real.type();
        Method instead = Agent.HANDLERS.insteadOf(method);
        MethodHandle call = instead == null ? real : MethodHandles.lookup().unreflect(instead).asType(type);
        Method before = Agent.HANDLERS.before(method);
        return before == null
                ? call
                : MethodHandles.foldArguments(call, MethodHandles.lookup().unreflect(before).asType(
                        MethodType.methodType(void.class,
                                type.parameterList().subList(0, before.getParameterCount()))));
    }
}
