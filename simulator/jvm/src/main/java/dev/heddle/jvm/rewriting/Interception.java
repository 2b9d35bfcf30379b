package dev.heddle.jvm.rewriting;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Type;

/**
 * One intercepted JDK member, as described by an {@link Intercept} annotation.
 *
 * @param owner the internal name of the member's class
 * @param guard the method that decides whether a body or call is replaced, or that assigns a field, or null
 * @param required the member as it is declared, if it must match at startup, or null
 * @param declaration the handler and the declared member, which its names on Linux and macOS share
 */
record Interception(
        Kind kind, String owner, String name, Method handler, Method guard, Intercept.Callers callers,
        String required, String declaration) {
    enum Kind {
        CALL, BEFORE_CALL, BODY, BEFORE_BODY, NATIVE, FIELD, READ
    }

    /**
     * Returns the interceptions that the methods of a class declare.
     *
     * @param defaultGuard the guard for a replaced body that does not specify one
     */
    static List<Interception> declaredBy(Class<?> type, Method defaultGuard) {
        List<Interception> found = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) {
            for (Annotation annotation : method.getAnnotations()) {
                if (annotation instanceof Intercept.Call call) {
                    add(found, Kind.CALL, call.value(), method, null, call.by());
                } else if (annotation instanceof Intercept.BeforeCall call) {
                    add(found, Kind.BEFORE_CALL, call.value(), method, null, call.by());
                } else if (annotation instanceof Intercept.Body body) {
                    Method guard = body.when().isEmpty() ? defaultGuard : method(List.of(type), body.when());
                    add(found, Kind.BODY, body.value(), method, guard, Intercept.Callers.JDK);
                } else if (annotation instanceof Intercept.BeforeBody body) {
                    add(found, Kind.BEFORE_BODY, body.value(), method, null, Intercept.Callers.JDK);
                } else if (annotation instanceof Intercept.Native call) {
                    Method guard = call.when().isEmpty() ? defaultGuard : method(List.of(type), call.when());
                    add(found, Kind.NATIVE, call.value(), method, guard, Intercept.Callers.JDK);
                } else if (annotation instanceof Intercept.Field field) {
                    add(found, Kind.FIELD, field.value(), method, method(List.of(type), field.assignedBy()),
                            Intercept.Callers.JDK);
                } else if (annotation instanceof Intercept.Read read) {
                    add(found, Kind.READ, read.value(), method, null, read.by());
                }
            }
        }
        return found;
    }

    private static void add(
            List<Interception> found, Kind kind, String[] members, Method handler, Method guard,
            Intercept.Callers callers) {
        for (String member : members) {
            String required = callers == Intercept.Callers.JDK && !member.endsWith("?") ? member : null;
            String declaration = handler + " " + member;
            for (String name : member.replace("?", "").split("\\|")) {
                int dot = name.lastIndexOf('.');
                found.add(new Interception(kind, name.substring(0, dot).replace('.', '/'), name.substring(dot + 1),
                        handler, guard, callers, required, declaration));
            }
        }
    }

    /** Returns the only method of a class that has this name. */
    static Method method(List<Class<?>> types, String name) {
        for (Class<?> type : types) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name)) {
                    return method;
                }
            }
        }
        throw new IllegalArgumentException("no method " + name + " in " + types);
    }

    /** Returns true if the handler accepts these values, which are a receiver and arguments. */
    boolean accepts(List<Type> values) {
        Class<?>[] parameters = handler.getParameterTypes();
        boolean fits = kind == Kind.CALL ? parameters.length == values.size() : parameters.length <= values.size();
        for (int i = 0; fits && i < parameters.length; i++) {
            fits = parameters[i] == Object.class
                    ? values.get(i).getSort() >= Type.ARRAY
                    : Type.getType(parameters[i]).equals(values.get(i)) || (i == 0 && isReceiver(parameters[0]));
        }
        return fits;
    }

    /** Returns true if the handler's result can be used as a result of this type. */
    boolean returns(Type result) {
        return handler.getReturnType() == Object.class
                ? result.getSort() >= Type.ARRAY
                : Type.getReturnType(handler).equals(result);
    }

    /** Returns true if a parameter's type is the member's class. It then also accepts a subclass as the receiver. */
    private boolean isReceiver(Class<?> parameter) {
        return Type.getInternalName(parameter).equals(owner);
    }
}
