package dev.heddle.system.service;

import dev.heddle.api.RaftReporter;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.net.WaitQueue;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.thread.WaitingThreads;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.reflection.Internals;
import dev.heddle.system.reflection.Scala;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The network between the nodes and the simulated services of a scenario. */
public final class ServiceCalls implements ServiceContext {
    /** The name of a user's own {@link Service} in a {@code slow-peer} event. */
    private static final String OTHER_SERVICE = "service";

    private final SimulatedJvm jvm;
    /** The services that have started in this execution. */
    private final List<Service<?>> started = new ArrayList<>();
    private final Map<Node, List<Runnable>> cleanups = new HashMap<>();
    private final Map<String, ServiceQueue> queues = new LinkedHashMap<>();
    private final List<Object> servers = new ArrayList<>();

    private Optional<FakeListener> listener = Optional.empty();

    public ServiceCalls(SimulatedJvm jvm) {
        this.jvm = jvm;
        jvm.attach(this);
    }

    /** Starts a service, unless it has already started in this execution. */
    public void start(Service<?> service) {
        if (!started.contains(service)) {
            started.add(service);
            if (service instanceof Service.Embedded<?> && service.capacity().isLimited()) {
                queues.put(nameOf(service), new ServiceQueue(jvm.port(), nameOf(service), service.capacity()));
            }
            Hooks.call("startup of the service " + service, () -> {
                service.start(this);
                return null;
            });
        }
    }

    @Override
    public CompletionStage<Void> transmit(String text) {
        return transmit(text, Optional.of(OTHER_SERVICE), step -> report(step, CallPurpose.of(text)).requestedBy(step));
    }

    /** Reports the call that a request or a reply belongs to. */
    public Call report(Pending step, CallPurpose purpose) {
        return jvm.port().calls().add(step.caller(), null, purpose);
    }

    /**
     * @param delayingPeer the service whose slowness delays the message
     * @param reporter receives the step that delivers the message, if calls are logged
     */
    public CompletionStage<Void> transmit(String text, Optional<String> delayingPeer, Consumer<Pending> reporter) {
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        Endpoint caller = SimulatedThread.currentOwner();
        if (caller == null) {
            arrived.complete(null);
        } else {
            new ServiceExchange(jvm.process(caller.node()), caller, text, () -> arrived.complete(null),
                    arrived::completeExceptionally).delayedBy(delayingPeer).submit(reporter);
        }
        return arrived;
    }

    @Override
    public String callingNode() {
        return caller().name();
    }

    @Override
    public void report(RaftReporter.Fact fact, long number, Object value) {
        if (fact == RaftReporter.Fact.HAS_MEMBERS && value instanceof List<?> names && !names.isEmpty()
                && names.stream().allMatch(name -> jvm.world().node(name.toString()) == null)) {
            throw HookError.wrong("the RaftReporter", "got the members " + names + ", which are not nodes; pass names"
                    + " such as " + caller().name());
        }
        jvm.world().report(caller(), RaftReport.Kind.valueOf(fact.name()), number, value);
    }

    private static Node caller() {
        Endpoint caller = SimulatedThread.currentOwner();
        if (caller == null) {
            throw HookError.wrong("the scenario", "calls serve or a RaftReporter outside of any node; call it from a"
                    + " node's own code");
        }
        if (!caller.node().up()) {
            // A crashed node's code is being unwound, and must have no effect.
            throw new ProcessEnded();
        }
        return caller.node();
    }

    @Override
    public void onCrash(Runnable cleanup) {
        cleanups.computeIfAbsent(SimulatedThread.currentOwner().node(), node -> new ArrayList<>()).add(cleanup);
    }

    @Override
    public Object invoke(Service<?> service, Method method, Object[] arguments) throws Throwable {
        SimulatedThread caller = SimulatedThread.current();
        if (caller != null && caller.owner() != null && !caller.owner().node().up()) {
            // A crashed node's code is being unwound, and must have no effect.
            throw new ProcessEnded();
        }
        if (caller != null && caller.owner() != null) {
            jvm.port().contacts().usesEmbeddedService(caller.owner().node());
        }
        Object result = caller == null
                ? Internals.call(method, service.state(), arguments)
                : callObserved(caller, service, method, arguments);
        if (result instanceof CompletionStage<?> stage) {
            return after(reply(service, method, arguments), stage);
        }
        if (result != null && Scala.isFuture(result)) {
            return Scala.after(reply(service, method, arguments), result);
        }
        boolean isRemote = service.capacity().isLimited() && method.getDeclaringClass() != Object.class;
        if (isRemote && caller != null) {
            block(reply(service, method, arguments).toCompletableFuture());
        }
        return result;
    }

    /** Returns a stage that completes once the service has had time for a call, and its reply has arrived. */
    private CompletionStage<Void> reply(Service<?> service, Method method, Object[] arguments) {
        String name = service + "." + method.getName();
        String values = Stream.ofNullable(arguments).flatMap(Stream::of).map(ObjectText::of)
                .collect(Collectors.joining(", ", "(", ")"));
        CompletionStage<Void> arrived = transmit(TaskKind.CALLBACK.label(name + values),
                Optional.of(nameOf(service)), step -> report(step, CallPurpose.of(name)).answeredBy(step));
        Endpoint caller = SimulatedThread.currentOwner();
        if (caller == null || !service.capacity().isLimited()) {
            return arrived;
        }
        SimulatedProcess process = jvm.process(caller.node());
        CompletableFuture<Void> served = new CompletableFuture<>();
        Runnable done = () -> process.run(caller, () -> served.complete(null));
        arrived.whenComplete((none, lost) -> {
            if (lost != null) {
                served.completeExceptionally(lost);
            } else {
                Unsimulated.run(() -> queues.get(nameOf(service))
                        .add(new ServiceQueue.Work(caller.node(), caller.node(), name, done)));
            }
        });
        return served;
    }

    /** Returns a service's name in schedules. The second fake of an interface {@code Store} is {@code Store-2}. */
    private String nameOf(Service<?> service) {
        String name = service.toString();
        long namesakesBefore = started.stream().takeWhile(other -> other != service)
                .filter(other -> other.toString().equals(name)).count();
        return namesakesBefore == 0 ? name : name + "-" + (namesakesBefore + 1);
    }

    /** Waits as on a socket. A {@code join} would let a fork-join pool start another thread in the meantime. */
    private static void block(CompletableFuture<Void> reply) throws Throwable {
        WaitingThreads waiter = new WaitingThreads();
        reply.whenComplete((none, lost) -> waiter.signal());
        boolean interrupted = false;
        while (!waiter.await(reply::isDone, WaitQueue.FOREVER)) {
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            reply.join();
        } catch (CompletionException lost) {
            throw lost.getCause();
        }
    }

    /** Sets the listener for the calls to fakes in this execution. */
    public void listen(FakeListener calls) {
        listener = Optional.of(calls);
    }

    public Optional<FakeListener> listener() {
        return listener;
    }

    private Object callObserved(SimulatedThread caller, Service<?> service, Method method, Object[] arguments)
            throws Throwable {
        if (listener.isEmpty()) {
            return callAtomically(caller, service, method, arguments);
        }
        Consumer<Object> returned = listener.get().calling(service, method, arguments);
        Object result = callAtomically(caller, service, method, arguments);
        returned.accept(result);
        return result;
    }

    /** Calls the fake without preemption, so that it acts like the thread-safe service that it replaces. */
    private static Object callAtomically(SimulatedThread caller, Service<?> service, Method method, Object[] arguments)
            throws Throwable {
        Runnable end = caller.withoutPreemption();
        try {
            SimulatedProcess.of(caller).jvm().races().ignoreIn(service.state().getClass());
            return Internals.call(method, service.state(), arguments);
        } finally {
            end.run();
        }
    }

    /**
     * Returns a stage that completes with the result once the reply has arrived. Unlike {@code thenCompose}, does not
     * wrap its exception.
     */
    private static <V> CompletionStage<V> after(CompletionStage<Void> arrived, CompletionStage<V> result) {
        CompletableFuture<V> reply = new CompletableFuture<>();
        arrived.whenComplete((none, lost) -> (lost == null ? result : CompletableFuture.<V>failedFuture(lost))
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        reply.complete(value);
                    } else {
                        reply.completeExceptionally(failure);
                    }
                }));
        return reply;
    }

    /** Registers an embedded service's server for this execution, so that advice can find it. */
    public void register(Object server) {
        servers.add(server);
    }

    /** Returns the registered servers of the given type in the current scenario, or none outside of a scenario. */
    public static <T> Stream<T> registered(Class<T> type) {
        Carrier carrier = Carrier.current();
        return carrier != null && SimulatedProcess.of(carrier).jvm().attachment() instanceof ServiceCalls calls
                ? calls.servers.stream().filter(type::isInstance).map(type::cast) : Stream.empty();
    }

    /** Called after a node has crashed. */
    public void crashed(Node node) {
        queues.values().forEach(queue -> queue.crashed(node));
        if (cleanups.containsKey(node)) {
            jvm.runObserving(() -> cleanups.get(node).forEach(Runnable::run));
            cleanups.remove(node);
        }
    }

    /** Clears the state of the previous execution. */
    public void reset() {
        started.clear();
        queues.clear();
        servers.clear();
        listener = Optional.empty();
        cleanups.clear();
    }
}
