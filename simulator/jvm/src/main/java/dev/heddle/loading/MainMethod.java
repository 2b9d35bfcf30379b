package dev.heddle.loading;

import dev.heddle.harness.world.error.MissingClass;
import dev.heddle.harness.world.error.MissingOption;
import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.rewriting.JdkRewriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * The method with which the {@code java} command starts a class (JLS 12.1.4). The JDK's own search selects it. The
 * launcher's remaining checks are repeated here, because they exit the JVM if they fail.
 */
public final class MainMethod {
    private static final String FINDER = "jdk.internal.misc.MethodFinder";

    private final Class<?> type;
    private final Method method;
    /** The constructor of the receiver, or null for a static method. */
    private final Constructor<?> constructor;

    private MainMethod(Class<?> type, Method method, Constructor<?> constructor) {
        this.type = type;
        this.method = method;
        this.constructor = constructor;
    }

    /**
     * Returns the main method of the class with this binary name.
     *
     * @throws LoadingException if the class cannot be loaded, or the {@code java} command would not start it
     */
    public static MainMethod named(String name, ClassLoader loader) {
        try {
            return of(loader.loadClass(name.replace('/', '.')));
        } catch (ClassNotFoundException e) {
            throw new LoadingException(
                    "cannot find class '" + name + "' on the classpath; add the jar or directory that contains it", e);
        } catch (LinkageError e) {
            String message = MissingClass.of(e).map(missing -> MissingClass.explain(name, missing))
                    .orElseGet(() -> "cannot load " + name + ": " + e.getMessage() + MissingOption.hint(e));
            throw new LoadingException(message, e);
        }
    }

    /**
     * Returns the main method of a class, without initializing the class.
     *
     * @throws LoadingException if the {@code java} command would not start the class
     * @throws LinkageError if the class needs another class that cannot be loaded
     */
    public static MainMethod of(Class<?> type) {
        Method method = find(type);
        if (method == null) {
            throw new LoadingException(type.getName() + " has no method void main(String[]) or void main() that is"
                    + " not private; specify another class");
        }
        method.setAccessible(true);
        return new MainMethod(type, method, Modifier.isStatic(method.getModifiers()) ? null : constructorOf(type));
    }

    private static Method find(Class<?> type) {
        Agent.connect();
        try {
            return (Method) Class.forName(FINDER).getMethod("findMainMethod", Class.class).invoke(null, type);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof LinkageError error ? error : new LinkageError(type.getName(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw JdkRewriter.lacks(FINDER + ".findMainMethod");
        }
    }

    private static Constructor<?> constructorOf(Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers())) {
            throw cannotInstantiate(type, "is abstract", "specify a concrete subclass");
        }
        if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
            throw cannotInstantiate(type, "is an inner class", "make the class static");
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() == 0 && !Modifier.isPrivate(constructor.getModifiers())) {
                constructor.setAccessible(true);
                return constructor;
            }
        }
        throw cannotInstantiate(type, "has no non-private constructor without parameters", "add one");
    }

    private static LoadingException cannotInstantiate(Class<?> type, String reason, String fix) {
        return new LoadingException(
                type.getName() + " has an instance main method, but " + reason + "; " + fix + ", or make main static");
    }

    /** Initializes the class for the running process, and calls the method. Throws what the application throws. */
    public void run(String[] arguments) throws Throwable {
        // A call to an inherited static method would initialize only the superclass.
        Instructions.useStatics(type);
        Class.forName(type.getName(), true, type.getClassLoader());
        try {
            Object receiver = constructor == null ? null : constructor.newInstance();
            method.invoke(receiver, method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments});
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
