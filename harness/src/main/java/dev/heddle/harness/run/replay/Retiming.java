package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.FaultPlacement;
import dev.heddle.harness.inject.fault.HitCalls;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.schedule.event.CallPoint;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A schedule whose faults have been moved to the calls that they name.
 *
 * <p>A replay goes by time, which is exact as long as the application is unchanged. If a fault then misses its call,
 * a run without the fault shows when that call comes now. Waiting for the call within one run would not do: a crash
 * must be planned before the step that it interrupts, and a better match may yet come.
 */
public final class Retiming {
    /** The time by which a call, or a violation, may come later than the end that the schedule has recorded. */
    static final long OVERTIME_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Coordinator coordinator;
    private final Header header;
    private final List<Line> lines = new ArrayList<>();
    private final List<Integer> missing = new ArrayList<>();
    private int executions;
    private List<NumberedEvent> failingProbe = List.of();

    /** An event, with its 1-based position in the original schedule. */
    private static final class Line {
        final int number;
        At event;

        Line(int number, At event) {
            this.number = number;
            this.event = event;
        }
    }

    private Retiming(Coordinator coordinator, Schedule schedule) {
        this.coordinator = coordinator;
        header = schedule.header();
        schedule.events().forEach(event -> lines.add(new Line(lines.size() + 1, (At) event)));
    }

    /** Returns the faults of a schedule that name a call. */
    public static List<At> namedFaults(Schedule schedule) {
        return schedule.events().stream().filter(event -> At.pointOf(event).isPresent()).map(At.class::cast).toList();
    }

    /** Moves the faults of a schedule that the coordinator has just replayed. Each move takes one execution. */
    public static Retiming afterReplay(Coordinator coordinator, Schedule schedule) {
        Retiming retiming = new Retiming(coordinator, schedule);
        List<Event> executed = coordinator.events();
        // After the first miss, the replay says nothing about the later faults.
        retiming.named().stream().dropWhile(line -> hitItsCall(line.event, executed)).forEach(retiming::move);
        return retiming;
    }

    /** Returns true if a fault hit the call that it names, so that no other call can be a better match. */
    public static boolean hitItsCall(At fault, List<Event> executed) {
        CallId wanted = fault.point().orElseThrow().call();
        return matchingCalls(fault, executed).anyMatch(hit -> wanted.methodsMissingFrom(hit) == 0);
    }

    private static Stream<CallId> matchingCalls(At fault, List<Event> executed) {
        CallPoint wanted = fault.point().orElseThrow();
        return executed.stream().filter(event -> At.withoutCall(event).equals(At.withoutCall(fault)))
                .flatMap(event -> At.pointOf(event).stream()).filter(hit -> hit.part() == wanted.part())
                .map(CallPoint::call).filter(wanted.call()::matches);
    }

    private List<Line> named() {
        return lines.stream().filter(line -> line.event.point().isPresent()).toList();
    }

    private void move(Line fault) {
        int index = lines.indexOf(fault);
        List<Line> later = new ArrayList<>(lines.subList(index + 1, lines.size()));
        List<Line> causes = new ArrayList<>(lines.subList(0, index));
        if (HitCalls.waitsForCall(fault.event.event())) {
            // Such a fault may precede the command that leads to its call.
            causes.addAll(independentEvents(later));
        }
        At endOfRound = later.stream().map(line -> line.event).filter(At::last).findFirst().orElse(fault.event);
        run(causes, endOfRound.nanos() + OVERTIME_NANOS);
        if (place(fault.event).isEmpty()) {
            moveToReplica(fault);
        }
        Optional<At> placed = place(fault.event);
        lines.remove(fault);
        if (placed.isEmpty()) {
            missing.add(fault.number);
            return;
        }
        long delayNanos = Math.max(0, placed.get().nanos() - fault.event.nanos());
        fault.event = placed.get();
        later.removeAll(causes);
        later.forEach(line -> line.event = line.event.delayed(delayNanos));
        lines.clear();
        Stream.of(causes, List.of(fault), later).forEach(lines::addAll);
        lines.sort(Comparator.comparingLong(line -> line.event.nanos()));
    }

    /** Returns the events up to the end of the round, except for the faults that may yet move, and their repairs. */
    private static List<Line> independentEvents(List<Line> later) {
        List<Line> round = later.stream().takeWhile(line -> !line.event.last()).toList();
        List<At> movable = round.stream().map(line -> line.event).filter(event -> event.point().isPresent()).toList();
        return round.stream()
                .filter(line -> line.event.point().isEmpty() && movable.stream().noneMatch(line.event::ends))
                .toList();
    }

    /**
     * Moves a fault and its repairs to a replica that now makes its call, as after another leader election. With
     * several faults, that could change what they mean together, so the schedule is left to become stale.
     */
    private void moveToReplica(Line fault) {
        List<Line> withRepairs = lines.stream().filter(line -> line == fault || line.event.ends(fault.event)).toList();
        if (!lines.stream().allMatch(line -> withRepairs.contains(line) || isCommandOrPhase(line.event))) {
            return;
        }
        String caller = fault.event.point().orElseThrow().call().route().caller();
        for (Node node : coordinator.world().nodes()) {
            if (!CallId.areReplicas(caller, node.name())) {
                continue;
            }
            UnaryOperator<Event> swap = Renaming.of(Map.of(caller, node.name(), node.name(), caller));
            if (place((At) swap.apply(fault.event)).isPresent()) {
                withRepairs.forEach(line -> line.event = (At) swap.apply(line.event));
                return;
            }
        }
    }

    private static boolean isCommandOrPhase(At at) {
        return at.last() || at.event() instanceof Command || at.event() instanceof NextRound;
    }

    private void run(List<Line> causes, long endNanos) {
        List<Event> events = new ArrayList<>(causes.stream().map(line -> line.event).toList());
        events.add(new At(endNanos, new End()));
        executions++;
        Outcome outcome = coordinator.run(header.seed(), ScheduleReplay.lenient(events), StepListener.NONE);
        if (failingProbe.isEmpty() && !(outcome instanceof Outcome.Passed)) {
            failingProbe = Stream.concat(causes.stream().map(line -> new NumberedEvent(line.number, line.event)),
                    Stream.of(new NumberedEvent(NumberedEvent.ADDED, events.getLast()))).toList();
        }
    }

    /** Returns the fault at its call in the last round of the last execution. */
    private Optional<At> place(At fault) {
        World world = coordinator.world();
        long roundStartNanos = world.nowNanos() - World.EPOCH_NANOS - world.phases().roundElapsedNanos();
        return coordinator.observe(() -> new FaultPlacement(fault, world.port().calls().all()).find(roundStartNanos));
    }

    /** Returns the schedule without the faults whose calls never come. It ends later, as slower code fails later. */
    public Schedule schedule() {
        return new Schedule(header, lines.stream().map(line -> line.event)
                .<Event>map(event -> event.event() instanceof End ? event.delayed(OVERTIME_NANOS) : event).toList());
    }

    /** Returns the events, without the faults whose calls never come. */
    List<NumberedEvent> events() {
        return lines.stream().map(line -> new NumberedEvent(line.number, line.event)).toList();
    }

    /** Returns the events of the first run without a fault that has not passed, or an empty list. */
    List<NumberedEvent> failingProbe() {
        return failingProbe;
    }

    /** Returns the number of executions that the moves have taken. */
    int executions() {
        return executions;
    }

    /** Returns the original positions of the faults whose calls never come. */
    public List<Integer> missing() {
        return List.copyOf(missing);
    }

    /** Returns the faults that missed the calls that they name in the coordinator's last execution. */
    public static List<At> missedCalls(Coordinator coordinator, List<At> faults) {
        if (faults.isEmpty()) {
            return List.of();
        }
        List<Event> executed = coordinator.events();
        HitCalls hits = new HitCalls(coordinator.world());
        return coordinator
                .observe(() -> faults.stream().filter(fault -> matchingCalls(fault, executed).findAny().isEmpty())
                        .filter(fault -> !hits.interruptedItsCall(fault)).toList());
    }
}
