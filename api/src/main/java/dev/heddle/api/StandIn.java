package dev.heddle.api;

import dev.heddle.api.internal.Definition;
import dev.heddle.api.internal.reflection.Internals;
import dev.heddle.api.internal.reflection.Scala;
import dev.heddle.harness.disk.ProcessEnded;
import dev.heddle.harness.event.TaskKind;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.schedule.ObjectText;
import dev.heddle.jvm.SimulatedThread;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stand-in for the client of an external service. Each call reaches the stand-in at once, and a result that is a
 * {@code CompletionStage} or a Scala {@code Future} arrives later, as a separate event. With the fault {@code service},
 * that result may fail although the call took effect. Created by {@link Scenario#standIn}.
 *
 * @param <T> the interface through which actors call the service
 */
public final class StandIn<T> implements Service<T> {

    private final Class<T> type;
    private final Supplier<? extends T> factory;
    private @Nullable ServiceContext context;
    private @Nullable T instance;

    StandIn(Class<T> type, Supplier<? extends T> factory) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException("a stand-in needs an interface, and " + type.getName()
                    + " is a class; put an interface between the actors and the service");
        }
        this.type = type;
        this.factory = Objects.requireNonNull(factory, "factory");
        Definition.created(this);
    }

    @Override
    public void start(ServiceContext started) {
        context = started;
        instance = null;
    }

    @Override
    public T state() {
        return instance();
    }

    /** Returns the stand-in of the current execution. */
    public T instance() {
        if (instance == null) {
            instance = Objects.requireNonNull(factory.get(), "the stand-in for " + type.getSimpleName());
        }
        return instance;
    }

    /** Returns the object to give to the application in place of the real client. */
    public T client() {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> call(method, arguments)));
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        SimulatedThread caller = SimulatedThread.current();
        if (caller != null && caller.owner() != null && !caller.owner().node().up()) {
            // The code of a crashed node is being unwound, and must have no effect.
            throw new ProcessEnded();
        } else if (context == null) {
            throw HookError.wrong(toString(), "is not a part of the scenario; add it with Scenario.uses");
        }
        Object result = caller == null
                ? Internals.call(method, instance(), arguments)
                : callAtomically(caller, method, arguments);
        if (result == null || !(result instanceof CompletionStage<?> || Scala.isFuture(result))) {
            return result;
        }
        CompletionStage<Void> arrived = context.transmit(TaskKind.CALLBACK.label(this + "." + method.getName()
                + Stream.ofNullable(arguments).flatMap(Stream::of).map(ObjectText::of)
                        .collect(Collectors.joining(", ", "(", ")"))));
        return result instanceof CompletionStage<?> stage ? after(arrived, stage) : Scala.after(arrived, result);
    }

    /** Calls the stand-in without preemption, so that it acts like the thread-safe service that it replaces. */
    private @Nullable Object callAtomically(SimulatedThread caller, Method method, Object[] arguments)
            throws Throwable {
        Runnable end = caller.withoutPreemption();
        try {
            caller.process().jvm().races().ignoreIn(instance().getClass());
            return Internals.call(method, instance(), arguments);
        } finally {
            end.run();
        }
    }

    /**
     * Returns a stage that completes with the result once the answer has arrived. Unlike {@code thenCompose}, does not
     * wrap its exception.
     */
    private static <V> CompletionStage<V> after(CompletionStage<Void> arrived, CompletionStage<V> result) {
        CompletableFuture<V> answer = new CompletableFuture<>();
        arrived.whenComplete((none, lost) -> (lost == null ? result : CompletableFuture.<V>failedFuture(lost))
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                }));
        return answer;
    }

    @Override
    public String toString() {
        return type.getSimpleName();
    }
}
