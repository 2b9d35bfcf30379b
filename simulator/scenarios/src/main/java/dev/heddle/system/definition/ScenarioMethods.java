package dev.heddle.system.definition;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.jvm.rewriting.LambdaDigest;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A finder for the scenarios in a class: methods that return one, and lambdas within its methods. */
public final class ScenarioMethods {
    private static final Set<String> PREFIXES = Set.of("", "lambda", "anonfun");
    private static final Set<String> INITIALIZERS = Set.of("new", "init", "static");
    /** Declared methods first, then lambdas in the compiler's order. */
    private static final Comparator<Method> ORDER = Comparator.comparing(Method::isSynthetic)
            .thenComparingInt(method -> method.getName().length())
            .thenComparing(Method::getName)
            .thenComparingInt(Method::getParameterCount);

    private ScenarioMethods() {}

    /**
     * Returns the methods by name. A lambda is named after its enclosing method. If that method is a constructor, as in
     * a Scala suite, or contains several scenarios, a checksum of the lambda's code is appended, as in {@code
     * sells-5f3a09c1}.
     */
    public static Map<String, Method> of(Class<?> type) {
        Map<String, Method> named = new LinkedHashMap<>();
        List<Method> methods = supertypes(type).distinct()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()).sorted(ORDER))
                .filter(ScenarioMethods::returnsScenario)
                .toList();
        for (Method method : methods) {
            if (method.isSynthetic()) {
                String outer = enclosing(method.getName());
                boolean shared = INITIALIZERS.contains(outer)
                        || methods.stream().filter(other -> enclosing(other.getName()).equals(outer)).count() > 1;
                String name = shared ? outer + "-" + Unsimulated.call(() -> LambdaDigest.of(method)) : outer;
                // Only lambdas with identical code still need to be numbered.
                String unique = name;
                for (int i = 2; named.containsKey(unique); i++) {
                    unique = name + "-" + i;
                }
                named.put(unique, method);
            } else {
                named.putIfAbsent(method.getName(), method);
            }
        }
        return named;
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return type == null ? Stream.empty() : Stream.concat(
                Stream.concat(Stream.of(type), supertypes(type.getSuperclass())),
                Stream.of(type.getInterfaces()).flatMap(ScenarioMethods::supertypes));
    }

    private static boolean returnsScenario(Method method) {
        Class<?>[] parameters = method.getParameterTypes();
        if (!Scenario.class.isAssignableFrom(method.getReturnType()) || method.isBridge()) {
            return false;
        }
        if (parameters.length == 0) {
            return true;
        }
        return parameters.length == 1 && canSupply(method, parameters[0]);
    }

    /** Returns true for a {@link Setup}, and for a lambda's enclosing instance, which Scala 2 passes explicitly. */
    private static boolean canSupply(Method method, Class<?> parameter) {
        if (parameter == Setup.class) {
            return true;
        }
        boolean isStaticLambda = method.isSynthetic() && Modifier.isStatic(method.getModifiers());
        return isStaticLambda && parameter == method.getDeclaringClass();
    }

    /** Returns {@code sells} for {@code lambda$sells$0}, {@code $anonfun$sells$1} or {@code sells$$anonfun$1}. */
    private static String enclosing(String lambda) {
        return Stream.of(lambda.split("\\$")).filter(part -> !PREFIXES.contains(part)).findFirst().orElse(lambda);
    }
}
