package dev.heddle.report.explanation;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.event.At;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.event.Postpone;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.event.SpuriousWakeup;
import dev.heddle.harness.external.Boot;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.fault.CrashPoint;
import dev.heddle.harness.fault.Hold;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Edits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A search for a passing execution that differs from a failing one in one event. It tries the smallest changes first.
 */
final class NearestPass {
    /** The number of events of each kind to try changing, counted from the end of the schedule. */
    private static final int MAX_EVENTS = 4;
    private static final int MAX_REORDERINGS = 40;
    private static final int LONG_WAIT_MICROS = 5_000;
    private static final List<Long> SHIFT_MILLIS = List.of(1L, 10L, 100L, 1_000L, 10_000L, 60_000L);

    private final Reruns reruns;
    private final List<Event> events;
    private final Sentences failing;
    private final AnnotatedExecution execution;
    private final Violation violation;

    /**
     * A passing execution.
     *
     * @param condition the text after "It passes if"
     * @param decisive the steps of the failing execution that the condition is about; -1 means none
     */
    record Found(Sentences passing, String condition, List<Integer> decisive) {}

    NearestPass(Reruns reruns, List<Event> events, Sentences failing, Violation violation) {
        this.reruns = reruns;
        this.events = events;
        this.failing = failing;
        this.violation = violation;
        execution = failing.execution();
    }

    Optional<Found> find() {
        Predicate<Event> atLine = event -> event instanceof Preempt preempt && preempt.location().contains(":");
        List<Integer> stalls = Stream.of(last(atLine), last(Postpone.class::isInstance),
                last(event -> event instanceof Preempt || event instanceof Hold)).flatMap(List::stream).distinct()
                .toList();
        List<Integer> faults = last(event -> event instanceof Event.External && !event.faultFree() && !event.last()
                && events.stream().map(At::plain).noneMatch(event::ends) && !(event instanceof Boot));
        List<Integer> commands = last(Command.class::isInstance);
        List<Integer> steps = IntStream.iterate(execution.end(violation), step -> step >= 0, step -> step - 1)
                .filter(step -> failing.of(step).weight() > 0).limit(MAX_REORDERINGS).boxed().toList();
        return first(last(SpuriousWakeup.class::isInstance), this::withoutStall)
                .or(() -> first(stalls, this::withoutStall))
                .or(() -> first(faults, this::milder))
                .or(() -> first((faults.isEmpty() ? commands : faults).stream().limit(1).toList(), this::later))
                .or(() -> first(reorderings(), this::reordered))
                .or(() -> first(steps, this::postponed))
                .or(() -> {
                    // Removing a fault nearly always makes the execution pass, so it is tried even after a costly
                    // search.
                    reruns.renewBudget();
                    return first(Stream.of(faults, commands, last(Fire.class::isInstance)).flatMap(List::stream)
                            .toList(), this::without);
                });
    }

    private static <T> Optional<Found> first(List<T> candidates, Function<T, Found> attempt) {
        return candidates.stream().map(attempt).filter(Objects::nonNull).findFirst();
    }

    /** Returns the positions of the last events of a kind, latest first. */
    private List<Integer> last(Predicate<Event> kind) {
        return IntStream.iterate(events.size() - 1, index -> index >= 0, index -> index - 1)
                .filter(index -> kind.test(At.plain(events.get(index)))).limit(MAX_EVENTS).boxed().toList();
    }

    private List<Event> removing(int index) {
        return Edits.without(events, i -> i == index);
    }

    private int stepOf(int index) {
        return events.get(index) instanceof At ? execution.indexOf(events.get(index)) : index;
    }

    /** @param needed an event that must not be skipped in the variant, or null */
    private Found check(List<Event> variant, Event needed, String condition, int step) {
        Sentences passing = step >= 0 && reruns.pass(variant) ? reruns.describe(variant) : null;
        return passing == null || needed != null && passing.execution().indexOf(needed) < 0
                ? null
                : new Found(passing, condition, List.of(step));
    }

    private Found without(int index) {
        return check(removing(index), null, At.plain(events.get(index)) instanceof Command command
                ? command.startsSession() ? "the session of " + command.node() + " is skipped"
                        : command.client() + " does not send " + command.text()
                : "step " + (stepOf(index) + 1) + " does not happen", stepOf(index));
    }

    private Found milder(int index) {
        Event fault = At.plain(events.get(index));
        boolean crash = fault instanceof Crash || fault instanceof CrashPoint;
        return first(events.get(index).milderForms(), milder -> At.plain(milder).getClass() != fault.getClass() ? null
                : check(Edits.replacing(events, index, milder), milder, crash
                        ? "the process is only killed in step " + (stepOf(index) + 1) + ", and the power stays on"
                        : "step " + (stepOf(index) + 1) + " has a less severe fault: "
                                + failing.happening(At.plain(milder)),
                        stepOf(index)))
                .orElse(null);
    }

    /**
     * Delays an event and all later events. The execution must also pass with twice the delay, since any delay changes
     * later latencies.
     */
    private Found later(int index) {
        String subject = At.plain(events.get(index)) instanceof Command command
                ? command.client() + " sends " + (last(command::equals).size() > 1 ? "the last " : "") + command.text()
                        + " to " + command.node()
                : "step " + (stepOf(index) + 1) + " happens";
        String rest = index < events.size() - 2 ? ", as do all later steps" : "";
        return first(events.get(index) instanceof At ? SHIFT_MILLIS : List.of(), millis -> {
            long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
            List<Event> variant = Edits.shifted(events, index, nanos);
            return !reruns.pass(Edits.shifted(events, index, 2 * nanos)) ? null : check(variant,
                    variant.get(index), subject + " " + Sentences.duration(nanos) + " later" + rest, stepOf(index));
        }).orElse(null);
    }

    /**
     * Returns each step of an untimed schedule, paired with each message or task that its node could handle instead.
     */
    private List<Map.Entry<Integer, Handover>> reorderings() {
        return IntStream.iterate(Math.min(events.size(), execution.size()) - 1, step -> step >= 0, step -> step - 1)
                .filter(step -> !(events.get(step) instanceof At) && failing.of(step).weight() > 0)
                .limit(MAX_REORDERINGS).boxed()
                .flatMap(step -> execution.record().messages().stream()
                        .filter(other -> other.sent() <= step && (other.ended() == 0 || other.ended() > step))
                        .map(ExecutionRecord.Message::delivery)
                        .filter(other -> !(other instanceof Fire) && !other.equals(events.get(step).delivery())
                                && Event.nodeOf(other.owner()).equals(execution.step(step).nodeName()))
                        .map(other -> Map.entry(step, other)))
                .limit(MAX_REORDERINGS).toList();
    }

    private Found reordered(Map.Entry<Integer, Handover> move) {
        int step = move.getKey();
        List<Event> variant = new ArrayList<>(events);
        variant.remove(move.getValue());
        variant.add(step, move.getValue());
        Sentences passing = reruns.pass(variant) ? reruns.describe(variant) : null;
        return passing == null || passing.execution().indexOf(move.getValue()) != step
                ? null
                : found(passing, new Swap(step, step));
    }

    private Found found(Sentences passing, Swap swap) {
        Sentences.Sentence early = passing.of(swap.early());
        Event event = passing.execution().event(swap.early());
        int step = execution.indexOf(event);
        return new Found(passing, "this happens before step " + (swap.late() + 1) + ": " + early.opening()
                + (early.location().isEmpty() ? "" : " (" + early.location() + ")"),
                List.of(swap.late(), step < 0 ? execution.origin(event).step() : step));
    }

    private Found withoutStall(int index) {
        Event stall = At.plain(events.get(index));
        if (!reruns.pass(removing(index))) {
            return null;
        } else if (stall instanceof Postpone late) {
            return Objects.requireNonNullElseGet(closest(
                    micros -> Edits.replacing(events, index, new At(0, new Postpone(late.step(), micros))),
                    late.micros(), 0), () -> undelayed(late.step().owner(), reruns.describe(removing(index))));
        }
        Sentences passing = reruns.describe(removing(index));
        if (stall instanceof SpuriousWakeup wakeup) {
            return new Found(passing,
                    Sentences.name(wakeup.owner()) + " does not wake up spuriously at " + wakeup.location(), List.of());
        } else if (stall instanceof Preempt preempt && !preempt.location().equals(Deviations.AFTER_SEND)) {
            int step = IntStream.range(0, execution.size()).filter(one -> execution.step(one).output().sent().stream()
                    .anyMatch(sent -> sent instanceof Run run && run.owner().equals(preempt.owner())
                            && preempt.location().equals(run.resumesAt())))
                    .max().orElse(-1);
            // A preemption during which no other application code runs matters only as a delay.
            Found swap =
                    step < 0 || execution.id(step) != null && !isOvertaken(step) ? swapped(failing, passing) : null;
            return step < 0 || swap != null ? swap : new Found(passing,
                    execution.prefix(step) + Sentences.name(preempt.owner())
                            + " is not preempted at " + preempt.location(),
                    List.of(step));
        }
        return Objects.requireNonNullElse(swapped(failing, passing),
                undelayed(stall instanceof Hold hold ? hold.owner() : ((Preempt) stall).owner(), passing));
    }

    private static Found undelayed(String owner, Sentences passing) {
        return new Found(passing, Sentences.name(owner) + " is scheduled sooner", List.of());
    }

    private boolean isOvertaken(int preempted) {
        Run resumption = execution.step(preempted).output().resumption();
        return IntStream.range(preempted + 1, execution.size())
                .takeWhile(step -> !execution.event(step).equals(resumption))
                .anyMatch(step -> !failing.of(step).location().isEmpty());
    }

    /** Delays a test step, because a test that fails under the default schedule may then pass. */
    private Found postponed(int step) {
        IntFunction<List<Event>> by = micros -> Edits.replacing(
                events, 0, new At(0, new Postpone(execution.id(step), micros)), events.get(0));
        return execution.id(step) != null && reruns.pass(by.apply(LONG_WAIT_MICROS))
                ? closest(by, 0, LONG_WAIT_MICROS)
                : null;
    }

    /** Bisects a delay down to the decisive microsecond, so that only adjacent steps swap order. */
    private Found closest(IntFunction<List<Event>> by, int failingMicros, int passingMicros) {
        int middle = (failingMicros + passingMicros) / 2;
        if (Math.abs(failingMicros - passingMicros) <= 1 || reruns.isExhausted()) {
            return swapped(reruns.describe(by.apply(failingMicros)), reruns.describe(by.apply(passingMicros)));
        }
        return reruns.pass(by.apply(middle)) ? closest(by, failingMicros, middle) : closest(by, middle, passingMicros);
    }

    /** @param near a failing execution that may be closer to the passing one than the one being explained */
    private Found swapped(Sentences near, Sentences passing) {
        Swap swap = Swap.between(near, passing, near.execution().end(violation));
        int late = swap == null ? -1 : execution.indexOf(near.execution().event(swap.late()));
        int early = swap == null ? -1 : execution.indexOf(passing.execution().event(swap.early()));
        if (late >= 0 && late <= execution.end(violation) && (early < 0 || early > late)) {
            return found(passing, new Swap(swap.early(), late));
        }
        return near == failing ? null : swapped(failing, passing);
    }
}
