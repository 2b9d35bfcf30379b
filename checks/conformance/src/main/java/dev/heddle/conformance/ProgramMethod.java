package dev.heddle.conformance;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/** A method annotated with {@link Allows}. */
public record ProgramMethod(Method method) {
    /** Returns the program with the given {@link #name} from a package. */
    public static ProgramMethod named(String packageName, String name) {
        String type = packageName + "." + name.replaceFirst("\\.\\w+$", "");
        return in(type).stream().filter(program -> program.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown program '" + name + "'"));
    }

    /** Returns the programs of a class, in no particular order. */
    static List<ProgramMethod> in(String className) {
        try {
            Class<?> type = Class.forName(className, false, ProgramMethod.class.getClassLoader());
            return List.of(type.getDeclaredMethods()).stream()
                    .filter(method -> method.isAnnotationPresent(Allows.class)).map(ProgramMethod::new).toList();
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("unknown program class '" + className + "'", e);
        }
    }

    /** Returns a name such as {@code semantics.Mailboxes.bounded}, which is the same for Akka and Pekko. */
    public String name() {
        return group() + "." + subject() + "." + method.getName();
    }

    /** Returns {@code patterns} or {@code semantics}. */
    String group() {
        return method.getDeclaringClass().getPackageName().replaceFirst(".*\\.", "");
    }

    String subject() {
        return method.getDeclaringClass().getSimpleName();
    }

    public Allows declaration() {
        return method.getAnnotation(Allows.class);
    }

    /** Returns the outcomes that are possible without Heddle. */
    public List<String> allowed() {
        return List.of(declaration().value());
    }

    /** Returns true if the program can be started by an actor in place of a main thread. */
    boolean runsInActor() {
        return declaration().nodes() == 1 && !declaration().needsOwnSystem();
    }

    /** Runs the program on one node. Returns the outcome, which describes the exception if there was one, or null. */
    public String run(Object host) {
        try {
            method.setAccessible(true);
            Object outcome = method.invoke(null, host);
            return outcome == null ? null : outcome.toString();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error && !(error instanceof AssertionError)) {
                // Heddle terminates threads with an Error.
                throw error;
            }
            return "threw " + e.getCause();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
