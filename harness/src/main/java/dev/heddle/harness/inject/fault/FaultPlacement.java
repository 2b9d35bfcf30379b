package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.CallPoint;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.StepTime;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Pending;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inverse of {@link HitCalls}: the place of a fault that names its call, in an execution that lacks the fault.
 *
 * @param calls the calls of that execution
 */
public record FaultPlacement(At fault, List<Call> calls) {
    private record Place(CallId call, At fault) {}

    /**
     * Returns the fault at its call, or empty if that call did not come. Among matching calls, the methods decide, and
     * then the distance from the fault's old time.
     *
     * @param earliestNanos the time from which faults are allowed
     */
    public Optional<At> find(long earliestNanos) {
        return renumbered().orElse(this).findAsNumbered(earliestNanos);
    }

    /**
     * Returns the fault with another occurrence, if that one alone still comes from the recorded methods. A similar
     * call has then been added before it, and has taken its number.
     */
    private Optional<FaultPlacement> renumbered() {
        CallId wanted = point().call();
        List<CallId> sameMethods = calls.stream().filter(call -> wanted.route().matches(call.route())).map(Call::id)
                .filter(id -> id.request().equals(wanted.request()) && id.methods().equals(wanted.methods()))
                .distinct().toList();
        boolean methodsIdentifyOneCall = !wanted.methods().isEmpty() && sameMethods.size() == 1;
        if (!methodsIdentifyOneCall || !isTakenByOtherMethods(wanted)) {
            return Optional.empty();
        }
        CallPoint moved = new CallPoint(point().part(), sameMethods.get(0));
        return Optional.of(new FaultPlacement(new At(fault.nanos(), fault.event(), Optional.of(moved)), calls));
    }

    private boolean isTakenByOtherMethods(CallId wanted) {
        List<Call> matching = matching(wanted).toList();
        return !matching.isEmpty() && matching.stream().allMatch(call -> wanted.methodsMissingFrom(call.id()) > 0);
    }

    private Stream<Call> matching(CallId wanted) {
        return calls.stream().filter(call -> wanted.route().matches(call.route()) && wanted.matches(call.id()));
    }

    private Optional<At> findAsNumbered(long earliestNanos) {
        CallId wanted = point().call();
        return matching(wanted)
                .flatMap(call -> placedAt(call).map(placed -> new Place(call.id(), placed)).stream())
                .filter(place -> place.fault.nanos() >= earliestNanos)
                .min(Comparator.comparingLong((Place place) -> wanted.methodsMissingFrom(place.call))
                        .thenComparingLong(place -> Math.abs(place.fault.nanos() - fault.nanos())))
                .map(Place::fault);
    }

    private CallPoint point() {
        return fault.point().orElseThrow();
    }

    private Optional<At> placedAt(Call call) {
        Call.DiskWrite write = call.parties().write();
        if (fault.event() instanceof StorageError storage && write != null) {
            return Optional.of(at(call.step().beforeNanos(), storage.atWrite(write.attempt())));
        }
        if (fault.event() instanceof CrashPoint crash && write != null && !write.hasFailed()) {
            return call.step().due().map(due -> at(call.step().beforeNanos(),
                    new CrashPoint((Handover) due.toEvent(), write.point().orElseThrow(), crash.losesPower())));
        }
        return switch (point().part()) {
            case REQUEST -> before(call.request());
            case REPLY -> before(call.reply());
            case AFTER -> after(call);
        };
    }

    private Optional<At> before(Call.@Nullable Leg leg) {
        if (leg == null) {
            return Optional.empty();
        }
        if (fault.event() instanceof Delay) {
            return Optional.of(at(leg.sent().beforeNanos(), fault.event()));
        }
        return arrivalOf(leg).map(arrival -> at(arrival.beforeNanos(), aimedAt(leg.step())));
    }

    /** Returns the form of the fault that hits the given message, which arrives next. */
    private Event aimedAt(Pending message) {
        Event event = fault.event();
        if (event instanceof ServiceFault loss) {
            return new ServiceFault(loss.node(), 1);
        }
        if (event instanceof NetworkFault network) {
            return network.atPacket(1);
        }
        if (event instanceof ThrowFault) {
            return new ThrowFault((Handover) message.toEvent());
        }
        return event instanceof Drop && message instanceof Message sent ? new Drop(sent.envelope()) : event;
    }

    /** Places the fault just before the request's next call, so that the work between the two calls is done. */
    private Optional<At> after(Call call) {
        StepTime end = arrivalOf(call.reply()).or(() -> arrivalOf(call.request())).orElse(call.step());
        long nanos = calls.stream().skip(calls.indexOf(call) + 1L)
                .filter(next -> next.cause() == call.cause() && next.parties().caller().equals(call.parties().caller()))
                .findFirst().map(next -> next.step().beforeNanos())
                .filter(next -> next > end.nanos() && next - end.nanos() < HitCalls.AFTER_REQUEST_NANOS)
                .orElse(end.nanos());
        return Optional.of(at(nanos, fault.event()));
    }

    private static Optional<StepTime> arrivalOf(Call.@Nullable Leg leg) {
        return Optional.ofNullable(leg).flatMap(Call.Leg::arrival);
    }

    private At at(long nanos, Event event) {
        return new At(nanos, event, fault.point());
    }
}
