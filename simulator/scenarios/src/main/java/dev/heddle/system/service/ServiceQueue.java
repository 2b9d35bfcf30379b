package dev.heddle.system.service;

import dev.heddle.api.Capacity;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.load.Backlogs;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The requests that a service with a limited {@link Capacity} works on, and those that wait for their turn. While the
 * service is slow, each request occupies its place for longer, so the service also gets through fewer of them.
 */
public final class ServiceQueue {
    private final Port port;
    private final String name;
    private final Capacity capacity;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** The number of requests in service, by the node whose timers end them. */
    private final Map<Node, Integer> inService = new LinkedHashMap<>();

    /** The time at which the last request that a fault has slowed down is done. */
    private long slowUntilNanos;

    /**
     * A request to a service.
     *
     * @param host the node on which it is served, and whose crash cancels it
     * @param kind its name in explanations, such as {@code GET /rates}
     * @param done the code that runs at the end of its service time
     */
    public record Work(Node caller, Node host, String kind, Runnable done) {}

    private record Waiting(Work work, ClientRequest cause) {}

    /** @param name the service's name in schedules */
    public ServiceQueue(Port port, String name, Capacity capacity) {
        this.port = port;
        this.name = name;
        this.capacity = capacity;
        port.slowPeers().delaysItself(name, capacity.serviceTime().toNanos());
    }

    public void add(Work work) {
        if (port.backlogs().areWanted()) {
            Backlogs.Label label = Backlogs.Label.of("the queue of " + name);
            port.backlogs().add(work.host, new Backlogs.Source(this, waiting::size, () -> label), work::kind);
        }
        waiting.add(new Waiting(work, port.calls().request()));
        serveWaiting();
    }

    /** Cancels the requests on a node, whose timers are gone. */
    void crashed(Node host) {
        waiting.removeIf(entry -> entry.work.host == host);
        inService.remove(host);
        serveWaiting();
    }

    private void serveWaiting() {
        ClientRequest current = port.calls().request();
        while (!waiting.isEmpty() && busyPlaces() < capacity.maxConcurrent()) {
            Waiting next = waiting.remove();
            port.calls().workFor(next.cause);
            serve(next.work);
        }
        port.calls().workFor(current);
    }

    private int busyPlaces() {
        return inService.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void serve(Work work) {
        long delayNanos = port.slowPeers().delayNanos(name, work.caller);
        long doneNanos = port.nowNanos() + capacity.serviceTime().toNanos() + delayNanos;
        if (delayNanos > 0) {
            holdDeadlinesUntil(doneNanos);
        }
        inService.merge(work.host, 1, Integer::sum);
        assert busyPlaces() <= capacity.maxConcurrent() : name + " serves more requests than its limit";
        port.arm(new EnvironmentTimer(work.host, name + "-service-time", doneNanos, () -> {
            inService.merge(work.host, -1, Integer::sum);
            work.done.run();
            serveWaiting();
        }));
    }

    /** Keeps a recovery phase from counting the rest of a slow request as time in which the system could recover. */
    private void holdDeadlinesUntil(long nanos) {
        if (slowUntilNanos <= port.nowNanos()) {
            port.marks().addAftereffect(() -> port.nowNanos() < slowUntilNanos);
        }
        slowUntilNanos = Math.max(slowUntilNanos, nanos);
    }
}
