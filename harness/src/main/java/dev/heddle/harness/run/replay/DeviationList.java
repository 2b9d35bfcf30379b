package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The events of an existing test's schedule, with the edits that keep them consistent. Several events may name one
 * thread or one line, and a postponement may name the end of a preemption.
 */
record DeviationList(List<NumberedEvent> events) {
    /** The longest delay that a search gives one step. */
    static final int STALL_MICROS = (int) (SimulatedTime.STALL_NANOS / 1_000);

    private record Move(Preempt from, Preempt to) {}

    /** Returns the actor or thread of each deviation. */
    List<String> owners() {
        return plain().flatMap(event -> event instanceof Preempt preempt
                ? Stream.of(preempt.owner())
                : stepOf(event).map(StepId::owner).stream()).toList();
    }

    /** Returns the steps and waits that are named, except for the ends of preemptions. */
    List<StepId> steps() {
        return plain().flatMap(event -> stepOf(event).stream())
                .filter(step -> !step.label().startsWith(TaskKind.RESUME_AT.label())).toList();
    }

    /** Returns the first preemption at each location. Later ones at that location move with it. */
    List<NumberedEvent> leaders() {
        Map<String, NumberedEvent> first = new LinkedHashMap<>();
        for (NumberedEvent event : events) {
            if (At.plain(event.event()) instanceof Preempt preempt) {
                first.putIfAbsent(preempt.location(), event);
            }
        }
        return List.copyOf(first.values());
    }

    DeviationList renamed(OwnerShift shift) {
        return withSteps(step -> new StepId(shift.apply(step.owner()), step.label(), step.occurrence()))
                .withPreemptions(own -> new Preempt(shift.apply(own.owner()), own.location(), own.occurrence(),
                        own.steps(), own.nanos(), own.point()));
    }

    /** Moves the {@link #leaders} to the given operations, and with them all events that name their lines or owners. */
    DeviationList following(List<NumberedEvent> movedLeaders) {
        List<NumberedEvent> leaders = leaders();
        List<Move> moves = new ArrayList<>();
        for (int i = 0; i < leaders.size(); i++) {
            moves.add(new Move((Preempt) At.plain(leaders.get(i).event()),
                    (Preempt) At.plain(movedLeaders.get(i).event())));
        }
        return withSteps(step -> moved(step, moves)).withPreemptions(own -> moved(own, moves));
    }

    private static Preempt moved(Preempt own, List<Move> moves) {
        Move move = moves.stream().filter(one -> one.from.location().equals(own.location())).findFirst().orElseThrow();
        int occurrence = Math.max(1, own.occurrence() + move.to.occurrence() - move.from.occurrence());
        // Another occurrence on the line may be another access.
        boolean isSameAccess = own.occurrence() == move.from.occurrence();
        return new Preempt(newOwner(own.owner(), own.location(), moves), move.to.location(), occurrence, own.steps(),
                own.nanos(), isSameAccess ? move.to.point() : own.point());
    }

    private static StepId moved(StepId step, List<Move> moves) {
        for (Move move : moves) {
            if (step.label().equals(TaskKind.RESUME_AT.label(move.from.location()))) {
                return new StepId(newOwner(step.owner(), move.from.location(), moves),
                        TaskKind.RESUME_AT.label(move.to.location()), step.occurrence());
            }
        }
        return new StepId(newOwner(step.owner(), "", moves), step.label(), step.occurrence());
    }

    /** @param location the location whose leader decides, or an empty string for the first that renames the owner */
    private static String newOwner(String owner, String location, List<Move> moves) {
        return moves.stream().filter(move -> location.isEmpty() || move.from.location().equals(location))
                .map(move -> new OwnerShift(move.from.owner(), move.to.owner()).apply(owner))
                .filter(name -> !name.equals(owner)).findFirst().orElse(owner);
    }

    /** Replaces the step of each postponement, and the wait of each spurious wake-up. */
    DeviationList withSteps(UnaryOperator<StepId> change) {
        return map(event -> switch (event) {
            case Postpone wait -> new Postpone(change.apply(wait.step()), wait.micros());
            case SpuriousWakeup wakeup -> SpuriousWakeup.of(change.apply(wakeup.step()));
            default -> event;
        });
    }

    /** Shares some time among the postponements and preemptions. None grows beyond {@link #STALL_MICROS}. */
    DeviationList longerBy(int totalMicros) {
        List<StepId> postponed = plain().flatMap(event -> stepOf(event).stream()).toList();
        List<StepId> resumptions = resumptions().stream().filter(step -> !postponed.contains(step)).toList();
        int micros = Math.max(1, totalMicros / Math.max(1, postponed.size() + resumptions.size()));
        DeviationList longer = map(event -> event instanceof Postpone wait && wait.micros() < STALL_MICROS
                ? new Postpone(wait.step(), Math.min(STALL_MICROS, wait.micros() + micros))
                : event);
        return longer.adding(resumptions.stream().map(step -> new Postpone(step, micros)).toList());
    }

    /** Returns the steps that end the preemptions. */
    private List<StepId> resumptions() {
        List<StepId> steps = new ArrayList<>();
        Map<List<String>, Integer> counts = new LinkedHashMap<>();
        plain().filter(Preempt.class::isInstance).map(Preempt.class::cast).forEach(preempt -> {
            int occurrence = counts.merge(List.of(preempt.owner(), preempt.location()), 1, Integer::sum);
            steps.add(new StepId(preempt.owner(), TaskKind.RESUME_AT.label(preempt.location()), occurrence));
        });
        return steps;
    }

    /** Adds postponements after the other events at time 0. */
    DeviationList adding(List<Postpone> waits) {
        int index = (int) events.stream().takeWhile(event -> event.event().atNanos() == 0 && !event.event().last())
                .count();
        List<NumberedEvent> all = new ArrayList<>(events);
        all.addAll(index, waits.stream().map(wait -> new NumberedEvent(NumberedEvent.ADDED, new At(0, wait))).toList());
        return new DeviationList(all);
    }

    private DeviationList withPreemptions(UnaryOperator<Preempt> change) {
        return map(event -> event instanceof Preempt preempt ? change.apply(preempt) : event);
    }

    private DeviationList map(UnaryOperator<Event> change) {
        return new DeviationList(events.stream()
                .map(event -> event.with(((At) event.event()).with(change.apply(At.plain(event.event()))))).toList());
    }

    private Stream<Event> plain() {
        return events.stream().map(event -> At.plain(event.event()));
    }

    private static Optional<StepId> stepOf(Event event) {
        return switch (event) {
            case Postpone wait -> Optional.of(wait.step());
            case SpuriousWakeup wakeup -> Optional.of(wakeup.step());
            default -> Optional.empty();
        };
    }
}
