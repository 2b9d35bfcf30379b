package dev.heddle.api;

import dev.heddle.harness.world.error.HookError;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fake client for an external service. Each call reaches the fake immediately, and a result that is a
 * {@code CompletionStage} or a Scala {@code Future} arrives later, as a separate event. With the {@code service} fault,
 * that result may fail even though the call took effect. Created by {@link Scenario#fake}.
 *
 * @param <T> the interface through which actors call the service
 */
public final class Fake<T> implements Service.Embedded<T> {
    /** The fakes that the running scenario method has created, or null outside of such a method. */
    static final ThreadLocal<List<Fake<?>>> CREATED = new ThreadLocal<>();

    private final Class<T> type;
    private final Supplier<? extends T> factory;
    private Capacity capacity = Capacity.UNLIMITED;
    private @Nullable ServiceContext context;
    private @Nullable T instance;

    Fake(Class<T> type, Supplier<? extends T> factory) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException("a fake requires an interface, but " + type.getName()
                    + " is a class; access the service through an interface");
        }
        this.type = type;
        this.factory = Objects.requireNonNull(factory, "factory");
        if (CREATED.get() != null) {
            CREATED.get().add(this);
        }
    }

    /**
     * Sets the simulated time that each call takes; none by default. A call still takes effect at once, but its result
     * comes later. A method that returns no future blocks its caller meanwhile, like a call over a socket, and faults
     * can delay or fail it.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds a day
     */
    public Fake<T> serviceTime(Duration time) {
        capacity = new Capacity(time, capacity.maxConcurrent());
        return this;
    }

    /**
     * Sets the number of calls that are served at the same time; unlimited by default. The others wait for their turn.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public Fake<T> maxConcurrent(int calls) {
        capacity = new Capacity(capacity.serviceTime(), calls);
        return this;
    }

    @Override
    public Capacity capacity() {
        return capacity;
    }

    @Override
    public void start(ServiceContext started) {
        context = started;
        instance = null;
    }

    /** Returns the fake for the current execution. */
    @Override
    public T state() {
        if (instance == null) {
            instance = Objects.requireNonNull(factory.get(), "the fake for " + type.getSimpleName());
        }
        return instance;
    }

    /** Returns the object to give to the application in place of the real client. */
    public T client() {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> call(method, arguments)));
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        if (context == null) {
            throw HookError.wrong(toString(), "is not part of the scenario; add it with Scenario.uses");
        }
        return context.invoke(this, method, arguments);
    }

    @Override
    public String toString() {
        return type.getSimpleName();
    }
}
