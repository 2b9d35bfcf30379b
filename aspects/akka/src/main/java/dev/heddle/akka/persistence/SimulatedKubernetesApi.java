package dev.heddle.akka.persistence;

import akka.coordination.lease.LeaseSettings;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.journal.Leases;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.util.Left;
import scala.util.Right;

/**
 * The client through which one real actor of the Kubernetes lease reaches the simulated database. It is a proxy for
 * the library's {@code KubernetesApi}, because that library is optional.
 */
final class SimulatedKubernetesApi implements InvocationHandler {
    private final DatabaseCalls database;
    private final SimulatedProcess process;
    private final LeaseServer server;
    private final Duration validity;
    private final Constructor<?> resource;
    /** True from a failed request until the next update. The actor may have given its lease up. */
    private boolean hasFailed;
    /** True if the last update has made this actor the owner. */
    private boolean isOwner;

    private SimulatedKubernetesApi(DatabaseCalls database, LeaseRules rules) {
        this.database = database;
        process = database.process();
        server = new LeaseServer(database, rules.requestTimeout().toNanos());
        validity = rules.validity();
        resource = load("LeaseResource").getConstructors()[0];
    }

    /** Returns a {@code KubernetesApi} for a lease of the running node. */
    static Object create(DatabaseCalls database, LeaseSettings settings) {
        Class<?> api = load("KubernetesApi");
        return Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api},
                new SimulatedKubernetesApi(database, new LeaseRules(settings)));
    }

    private static Class<?> load(String simpleName) {
        try {
            return Class.forName(LeaseRules.KUBERNETES + simpleName, false, LeaseSettings.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw DatabaseCalls.unknown("lease", "one of a Kubernetes lease that has no " + simpleName);
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            // Scala computes default arguments in such methods.
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        return switch (method.getName()) {
            case "readOrCreateLeaseResource" -> read((String) arguments[0]);
            case "updateLeaseResource" ->
                update((String) arguments[0], (String) arguments[1], Long.parseLong((String) arguments[2]));
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "KubernetesApi";
            default -> throw DatabaseCalls.unknown("lease", method.getName());
        };
    }

    private Future<Object> read(String name) {
        return call("read lease " + name, () -> resourceOf(name));
    }

    /** Returns the new resource on the right, or on the left the present one if its version has changed. */
    private Future<Object> update(String name, String owner, long version) {
        // The time is part of the request, so it is that of sending.
        long millis = ClockCalls.currentTimeMillis();
        Leases.Grant grant = new Leases.Grant(owner, millis + validity.toMillis(),
                database.nowNanos() + validity.toNanos(), () -> process.isAlive() && !hasFailed);
        return call(verbFor(owner) + " lease " + name, () -> {
            boolean updated = server.leases().tryUpdate(name, version, grant, millis);
            isOwner = updated && !owner.isEmpty();
            hasFailed &= !updated;
            return updated ? new Right<>(resourceOf(name)) : new Left<>(resourceOf(name));
        });
    }

    private String verbFor(String newOwner) {
        if (newOwner.isEmpty()) {
            return "release";
        }
        return isOwner && !hasFailed ? "renew" : "acquire";
    }

    private Future<Object> call(String text, Supplier<Object> work) {
        Promise<Object> result = Promise$.MODULE$.apply();
        server.call(text, work, result::success, cause -> {
            hasFailed = true;
            result.failure(cause);
        });
        return result.future();
    }

    private Object resourceOf(String name) {
        Leases.Resource stored = server.leases().read(name);
        Option<String> owner = stored.owner().isEmpty() ? Option.empty() : Option.apply(stored.owner());
        try {
            return resource.newInstance(owner, Long.toString(stored.version()), stored.millis());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + resource.getDeclaringClass(), e);
        }
    }
}
