package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.CallPoint;
import dev.heddle.harness.schedule.event.CallPoint.Part;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.FaultLog;
import dev.heddle.harness.world.call.StepTime;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the faults of an execution have hit. They are found afterwards, so it does not matter whether the
 * sweep, a random execution or the minimizer has placed a fault.
 */
public final class HitCalls {
    /** The longest time for which a fault counts as following a request's call, or a background call. */
    static final long AFTER_REQUEST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long AFTER_BACKGROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final World world;

    /** @param step the number of the last step before the fault in which the call made progress */
    private record Progress(Call call, Part part, long step) {
        CallPoint point() {
            return new CallPoint(part, call.id());
        }
    }

    public HitCalls(World world) {
        this.world = world;
    }

    /** Returns the events of the execution, in which each fault that has hit a call names it. */
    public List<Event> addTo(List<Event> events) {
        Map<Event, Event> named = new HashMap<>();
        for (FaultLog.Injected injected : world.port().calls().faults().all()) {
            At event = (At) injected.event();
            named.put(event, new At(event.nanos(), event.event(), hitBy(event.event(), injected).map(Progress::point)));
        }
        return events.stream().map(event -> named.getOrDefault(event, event)).toList();
    }

    /** Returns true for a fault that lies in wait for a request, a reply or a write, and has no effect until then. */
    public static boolean waitsForCall(Event fault) {
        if (fault instanceof NetworkFault network) {
            return !network.faultFree() && !network.impairment().isImmediate();
        }
        if (fault instanceof StorageError storage) {
            return storage.error() == DiskError.WRITE;
        }
        return fault instanceof ServiceFault || fault instanceof Delay || isOfType(fault, Faults.SLOW_CALL);
    }

    /** Returns true for the node and link faults that a {@link CallFault} can use. */
    private static boolean interruptsCalls(Event fault) {
        return isOfType(fault, Faults.PAUSED) || Stream.of(Crash.class, Shutdown.class, Shutdown.Upgrade.class,
                Reset.class, PartitionFault.Cut.class, PartitionFault.Partition.class)
                .anyMatch(type -> type.isInstance(fault));
    }

    private static boolean isOfType(Event fault, TimedNodeFault.Type type) {
        return fault instanceof TimedNodeFault timed && timed.type().equals(type);
    }

    /**
     * Returns true if a node or link fault came at the part of the call that it names. Such a fault hits all calls in
     * progress, although {@link #addTo} names only one.
     */
    public boolean interruptedItsCall(At fault) {
        CallPoint wanted = fault.point().orElseThrow();
        List<Call> matching = calls().stream()
                .filter(call -> wanted.call().route().matches(call.route()) && wanted.call().matches(call.id()))
                .toList();
        return interruptsCalls(fault.event()) && world.port().calls().faults().all().stream()
                .filter(injected -> injected.event().equals(At.withoutCall(fault)))
                .anyMatch(injected -> matching.stream().anyMatch(call -> wasAt(wanted.part(), call, injected.step())));
    }

    private static boolean wasAt(Part part, Call call, StepTime fault) {
        if (call.step().number() >= fault.number()) {
            return false;
        }
        Optional<StepTime> requestArrival = arrivalBefore(fault, call.request());
        Optional<StepTime> replyArrival = arrivalBefore(fault, call.reply());
        boolean tookEffect = call.request() == null || requestArrival.isPresent();
        StepTime last = replyArrival.or(() -> requestArrival).orElse(call.step());
        return switch (part) {
            case REQUEST -> !tookEffect;
            case REPLY -> tookEffect && replyArrival.isEmpty();
            case AFTER -> tookEffect && fault.nanos() - last.nanos() <= AFTER_REQUEST_NANOS;
        };
    }

    private List<Call> calls() {
        return world.port().calls().all();
    }

    private Optional<Progress> hitBy(Event fault, FaultLog.Injected injected) {
        StepTime step = injected.step();
        if (fault instanceof StorageError storage && waitsForCall(fault)) {
            return writesFrom(step, storage.node(), Call.DiskWrite::hasFailed).findFirst()
                    .map(call -> new Progress(call, Part.REQUEST, step.number()));
        }
        if (waitsForCall(fault)) {
            return injected.hit().flatMap(hit -> withLeg(hit).or(() -> continuedBy(hit)));
        }
        if (fault instanceof CrashPoint crash) {
            return writesFrom(step, crash.nodes().get(0), write -> write.point().equals(Optional.of(crash.point())))
                    .filter(call -> call.step().number() == step.number())
                    .findFirst().map(call -> new Progress(call, Part.AFTER, step.number()));
        }
        if (fault instanceof Drop || fault instanceof ThrowFault) {
            return step.due().filter(due -> due.toEvent().equals(fault.delivery())).flatMap(this::withLeg);
        }
        return interruptsCalls(fault) ? interruptedAt(step, fault.nodes()) : Optional.empty();
    }

    private Stream<Call> writesFrom(StepTime step, String node, Predicate<Call.DiskWrite> wanted) {
        return calls().stream().filter(call -> call.step().number() >= step.number())
                .filter(call -> call.parties().caller().equals(node))
                .filter(call -> call.parties().write() != null && wanted.test(call.parties().write()));
    }

    private Optional<Progress> withLeg(Pending message) {
        for (Call call : calls()) {
            if (call.request() != null && call.request().step() == message) {
                return Optional.of(new Progress(call, Part.REQUEST, call.request().sent().number()));
            }
            if (call.reply() != null && call.reply().step() == message) {
                return Optional.of(new Progress(call, Part.REPLY, call.reply().sent().number()));
            }
        }
        return Optional.empty();
    }

    /** Returns the call of a further packet in a request to a service or in its reply, such as an HTTP body. */
    private Optional<Progress> continuedBy(Pending message) {
        if (!(message instanceof Packet packet) || !packet.isServiceExchange()) {
            return Optional.empty();
        }
        Part part = packet.source() == packet.caller() ? Part.REQUEST : Part.REPLY;
        return calls().stream()
                .filter(call -> call.request() != null && call.request().step() instanceof Packet first
                        && first.sharesConnectionWith(packet) && first.serial() < packet.serial())
                .reduce((earlier, later) -> later).map(call -> new Progress(call, part, call.step().number()));
    }

    /** Returns the call whose message was about to arrive, or else the call that made progress last. */
    private Optional<Progress> interruptedAt(StepTime fault, List<String> nodes) {
        Optional<Progress> imminent = fault.due().flatMap(this::withLeg).filter(next -> involves(next, nodes));
        if (imminent.isPresent()) {
            return imminent;
        }
        return calls().stream().takeWhile(call -> call.step().number() < fault.number())
                .flatMap(call -> progressAt(fault, call).stream()).filter(progress -> involves(progress, nodes))
                .reduce((earlier, later) -> earlier.step > later.step ? earlier : later);
    }

    private boolean involves(Progress progress, List<String> nodes) {
        CallId.Route route = progress.call.route();
        if (nodes.size() > 1) {
            return nodes.contains(route.caller()) && nodes.contains(route.peer());
        }
        return nodes.contains(world.requireNode(route.caller()).isClient() ? route.peer() : route.caller());
    }

    /** Returns how far a call had got at a fault, or empty if its last progress was too long ago to matter. */
    private Optional<Progress> progressAt(StepTime fault, Call call) {
        Optional<StepTime> requestArrival = arrivalBefore(fault, call.request());
        Optional<StepTime> replyArrival = arrivalBefore(fault, call.reply());
        StepTime last = replyArrival.or(() -> requestArrival).orElse(call.step());
        long limitNanos = call.cause() == ClientRequest.NONE ? AFTER_BACKGROUND_NANOS : AFTER_REQUEST_NANOS;
        if (fault.nanos() - last.nanos() > limitNanos) {
            return Optional.empty();
        }
        if (call.request() != null && requestArrival.isEmpty()) {
            return Optional.of(new Progress(call, Part.REQUEST, last.number()));
        }
        if (replyArrival.isEmpty() && call.reply() != null && call.reply().sent().number() < fault.number()) {
            return Optional.of(new Progress(call, Part.REPLY, call.reply().sent().number()));
        }
        // A client's open request says nothing about how far its handler has got.
        boolean beingHandled = replyArrival.isEmpty() && world.requireNode(call.parties().caller()).isClient();
        if (beingHandled) {
            return Optional.empty();
        }
        boolean awaitsReply = replyArrival.isEmpty() && call.reply() != null;
        return Optional.of(new Progress(call, awaitsReply ? Part.REPLY : Part.AFTER, last.number()));
    }

    private static Optional<StepTime> arrivalBefore(StepTime fault, Call.@Nullable Leg leg) {
        return Optional.ofNullable(leg).flatMap(Call.Leg::arrival).filter(step -> step.number() < fault.number());
    }
}
