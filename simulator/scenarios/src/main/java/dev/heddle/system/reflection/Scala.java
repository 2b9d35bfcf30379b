package dev.heddle.system.reflection;

import dev.heddle.harness.support.text.ScalaParts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Reflective access to Scala values. The application supplies its own Scala version, if any. */
public final class Scala {

    private static final String FUTURE = "scala.concurrent.Future";

    private Scala() {}

    /** Returns true if a class is, extends or implements the named class. */
    public static boolean isA(Class<?> type, String name) {
        return ScalaParts.implementing(type, name) != null;
    }

    /** Calls a public method whose parameters are all of type {@code Object}. */
    public static Object call(Object receiver, String method, Object... arguments) {
        Class<?>[] parameters = Collections.nCopies(arguments.length, Object.class).toArray(Class<?>[]::new);
        return call(receiver, method, parameters, arguments);
    }

    /** Calls a public method with one parameter. */
    public static Object call(Object receiver, String method, Class<?> parameter, Object argument) {
        return call(receiver, method, new Class<?>[] {parameter}, new Object[] {argument});
    }

    private static Object call(Object receiver, String name, Class<?>[] parameters, Object[] arguments) {
        try {
            return Internals.call(receiver.getClass().getMethod(name, parameters), receiver, arguments);
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the companion object of a class. */
    public static Object companion(Class<?> type) {
        try {
            Class<?> companion = Class.forName(type.getName() + "$", true, type.getClassLoader());
            return companion.getField("MODULE$").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " has no companion object", e);
        }
    }

    /** Returns the elements of a collection. */
    public static List<Object> elements(Object collection) {
        List<Object> elements = new ArrayList<>();
        for (Object all = call(collection, "iterator"); (boolean) call(all, "hasNext");) {
            elements.add(call(all, "next"));
        }
        return elements;
    }

    /** Loads a Scala library class with the loader of {@code type}. */
    public static Class<?> beside(Class<?> type, String name) {
        try {
            return Class.forName(name, false, type.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    public static boolean isFuture(Object value) {
        return isA(value.getClass(), FUTURE);
    }

    /**
     * Returns a future that completes with another future's result once a stage completes, or fails if the stage fails.
     */
    public static Object after(CompletionStage<Void> stage, Object future) {
        Object promise = call(companion(beside(future.getClass(), "scala.concurrent.Promise")), "apply");
        stage.whenComplete((none, failure) -> {
            if (failure == null) {
                call(promise, "completeWith", beside(future.getClass(), FUTURE), future);
            } else {
                call(promise, "failure", Throwable.class, failure);
            }
        });
        return call(promise, "future");
    }
}
