package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.UnknownCommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The smallest change that makes a saved schedule fit today's code. It begins with an execution of a
 * {@link NearbySearch}, and takes back each difference that is not needed.
 */
public record MinimalRewrite(Replayer replayer, Schedule saved) {
    private static final int NOT_FOLLOWED = Integer.MAX_VALUE;

    /** Returns the variant to save, or empty if the schedule must stay as it is. */
    public Optional<Variant> after(NearbySearch.Result search) {
        NearbyExecution.Conclusion conclusion =
                search.best().map(NearbyExecution::conclusion).orElse(NearbyExecution.Conclusion.INCOMPLETE);
        Optional<Variant> rewritten = switch (conclusion) {
            case RECORDED_VIOLATION -> Optional.of(search.best().orElseThrow().executed()).filter(this::hasSavedEnd)
                    .filter(this::fails)
                    .map(failing -> smallest(endingAtViolation(failing), this::fails));
            case PASSED -> search.followed().filter(followed -> followed.lost().isEmpty())
                    .flatMap(followed -> ofPass(followed.attempted()));
            default -> Optional.empty();
        };
        return rewritten.filter(variant -> !variant.equals(Variant.of(saved)));
    }

    /** Returns false for a probe, which has only some of the events. */
    private boolean hasSavedEnd(Variant variant) {
        return !saved.header().timing().simulated() || variant.events().getLast().number() == saved.events().size();
    }

    /** Removes the overtime from a variant that has just been replayed. */
    private Variant endingAtViolation(Variant failing) {
        List<NumberedEvent> events = new ArrayList<>(failing.events());
        if (!(At.plain(events.getLast().event()) instanceof End)) {
            return failing;
        }
        events.add(events.removeLast().with(replayer.coordinator().events().getLast()));
        Variant shorter = failing.with(events);
        boolean hasEnd = At.plain(events.getLast().event()) instanceof End;
        return hasEnd && isInOrder(shorter) && fails(shorter) ? shorter : failing;
    }

    /** Keeps the events that the fixed code no longer has, because the schedule needs them if the bug returns. */
    private Optional<Variant> ofPass(Variant followed) {
        Variant withSameEvents = followed
                .with(followed.events().stream().filter(event -> event.number() != NumberedEvent.ADDED)
                        .map(this::inRecordedMethod).toList());
        int misses = misses(withSameEvents);
        // A server may accept a request with outdated fields, and take their values for missing.
        Predicate<Variant> isEnough =
                variant -> commandsOf(variant).equals(commandsOf(withSameEvents)) && misses(variant) <= misses;
        if (misses == NOT_FOLLOWED || isEnough.test(Variant.of(saved))) {
            return Optional.empty();
        }
        return Optional.of(smallest(withSameEvents, isEnough));
    }

    private static List<Event> commandsOf(Variant variant) {
        return variant.events().stream().map(event -> At.plain(event.event())).filter(Command.class::isInstance)
                .toList();
    }

    /** Takes back the move of a preemption to another method, which only a violation could prove right. */
    private NumberedEvent inRecordedMethod(NumberedEvent followed) {
        if (At.plain(saved.events().get(followed.number() - 1)) instanceof Preempt recorded
                && At.plain(followed.event()) instanceof Preempt moved
                && !recorded.point().allowsMethodOf(moved.point())) {
            return followed.with(followed.event() instanceof At at ? at.with(recorded) : recorded);
        }
        return followed;
    }

    private Variant smallest(Variant changed, Predicate<Variant> isEnough) {
        Variant best = changed;
        Variant withSavedSeed = new Variant(saved.header().seed(), best.events());
        if (!withSavedSeed.equals(best) && isEnough.test(withSavedSeed)) {
            best = withSavedSeed;
        }
        for (int i = best.events().size() - 1; i >= 0; i--) {
            Variant closer = takingBack(best, i);
            if (!closer.equals(best) && isInOrder(closer) && isEnough.test(closer)) {
                best = closer;
            }
        }
        return best;
    }

    private Variant takingBack(Variant variant, int index) {
        List<NumberedEvent> events = new ArrayList<>(variant.events());
        NumberedEvent changed = events.remove(index);
        if (changed.number() != NumberedEvent.ADDED) {
            events.add(index, changed.with(saved.events().get(changed.number() - 1)));
        }
        return variant.with(events);
    }

    private static boolean isInOrder(Variant variant) {
        List<NumberedEvent> events = variant.events();
        return IntStream.range(1, events.size())
                .allMatch(i -> events.get(i - 1).event().atNanos() <= events.get(i).event().atNanos());
    }

    private boolean fails(Variant variant) {
        try {
            return UnknownCommandException
                    .alsoFromHooks(() -> replayer.strict(variant.toSchedule(saved.header()), StepListener.NONE))
                    .outcome() instanceof Outcome.Violated violated
                    && violated.violation().mayBeRecordedAs(saved.header().violation());
        } catch (UnknownCommandException unknown) {
            return false;
        }
    }

    /** Returns the number of events that a replay skips, or that miss their calls, operations or steps. */
    private int misses(Variant variant) {
        Schedule schedule = variant.toSchedule(saved.header());
        try {
            Replayer.Result replay =
                    UnknownCommandException.alsoFromHooks(() -> replayer.lenient(schedule, StepListener.NONE));
            if (!(replay.outcome() instanceof Outcome.Passed)) {
                return NOT_FOLLOWED;
            }
            World world = replayer.coordinator().world();
            return replay.skipped() + world.preemptions().missed() + world.deviations().missed()
                    + Retiming.missedCalls(replayer.coordinator(), Retiming.namedFaults(schedule)).size();
        } catch (UnknownCommandException unknown) {
            return NOT_FOLLOWED;
        }
    }
}
