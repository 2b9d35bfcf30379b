package dev.heddle.akka.service;

import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.api.StandIn;
import dev.heddle.harness.disk.PowerLoss;
import dev.heddle.harness.schedule.ObjectText;
import dev.heddle.harness.world.Endpoint;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;

/** The calls of actors to stand-ins for external services. Their answers are events. */
public final class ServiceCalls {
    private final ActorHost host;
    /** The stand-ins that have a proxy, including stand-ins created outside the scenario method. */
    private final Set<StandIn<?>> used = new LinkedHashSet<>();

    public ServiceCalls(ActorHost host) {
        this.host = host;
    }

    /** Returns a service whose answers arrive as events. */
    public <T> T proxy(StandIn<T> service) {
        used.add(service);
        InvocationHandler handler = (proxy, method, arguments) -> call(service, method, arguments);
        return service.type().cast(Proxy.newProxyInstance(
                service.type().getClassLoader(), new Class<?>[] {service.type()}, handler));
    }

    private Object call(StandIn<?> service, Method method, Object[] arguments) throws Throwable {
        Endpoint caller = Activity.owner();
        if (caller != null && !caller.node().up()) {
            // The code of a crashed node is being unwound, and must have no effect.
            throw new PowerLoss();
        }
        Object result;
        try {
            method.setAccessible(true);
            result = method.invoke(service.instance(), arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (caller == null || !(result instanceof CompletionStage<?> || result instanceof Future<?>)) {
            return result;
        }
        String text = service.type().getSimpleName() + "." + method.getName() + Stream.ofNullable(arguments)
                .flatMap(Stream::of).map(ObjectText::of).collect(Collectors.joining(", ", "(", ")"));
        return result instanceof CompletionStage<?> stage
                ? later(stage, caller, text)
                : later((Future<?>) result, caller, text);
    }

    private <V> CompletionStage<V> later(CompletionStage<V> result, Endpoint caller, String text) {
        CompletableFuture<V> answer = new CompletableFuture<>();
        answer(caller, text, () -> result.whenComplete((value, failure) -> {
            if (failure == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(failure);
            }
        }), answer::completeExceptionally);
        return answer;
    }

    private <V> Future<V> later(Future<V> result, Endpoint caller, String text) {
        Promise<V> answer = Promise$.MODULE$.apply();
        answer(caller, text, () -> answer.completeWith(result), answer::failure);
        return answer.future();
    }

    private void answer(Endpoint caller, String text, Runnable arrives, Consumer<Throwable> fails) {
        host.jvm().port().submit(
                new ServiceExchange(host.process(caller.node()), caller, "callback of " + text, arrives, fails));
    }

    /** Forgets the state of the services after an execution. */
    public void reset() {
        used.forEach(StandIn::reset);
        used.clear();
    }
}
