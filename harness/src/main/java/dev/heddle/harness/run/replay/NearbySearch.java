package dev.heddle.harness.run.replay;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.replay.NearbyExecution.Conclusion;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.call.CallLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The search near a saved schedule whose code may have changed. Its executions have the schedule's commands and faults
 * in their order.
 *
 * <p>It first follows the schedule event for event: commands get today's fields, and messages, preemptions and faults
 * go to what they name. It then varies what a schedule leaves to chance: times, latencies, and the steps in between.
 * The schedule of an existing test has neither commands nor times, and gets {@link DeviationVariants} instead.
 */
public final class NearbySearch {
    /** The number of executions after which no further variant is begun. */
    public static final int EXECUTIONS = 30;
    /** A race has a window of milliseconds, and its operation must be found as well. */
    private static final int EXECUTIONS_WITH_PREEMPTIONS = 60;
    /** The number of steps after which no further variant is begun. Only executions under load get that far. */
    private static final long MAX_STEPS = 5_000_000;
    /** The seed decides which actors and links are slow, so most variants keep it. */
    static final double OTHER_SEED_PROBABILITY = 1.0 / 3;

    /**
     * The result of a search.
     *
     * @param best the execution with the highest {@link Conclusion}
     * @param followed the last execution that has only followed the schedule, unless it had to guess a command's fields
     */
    public record Result(int executions, Optional<NearbyExecution> best, Optional<NearbyExecution> followed) {}

    private final Coordinator coordinator;
    private final Schedule saved;
    private final NearbyExecutions executions;
    private final PreemptionSites sites;
    private final Rng rng;
    private final int limit;
    private Optional<NearbyExecution> followed = Optional.empty();
    private long startDelayNanos;

    /** @param isAccepted returns true if the user has accepted the last execution's violation, or all its questions */
    public NearbySearch(Checker checker, Schedule saved, Predicate<Outcome> isAccepted) {
        this.saved = saved;
        coordinator = checker.coordinator();
        executions = new NearbyExecutions(checker, saved, isAccepted);
        sites = new PreemptionSites(saved);
        rng = new Rng(saved.header().seed());
        boolean hasPreemptions = saved.events().stream().map(At::plain).anyMatch(Preempt.class::isInstance);
        limit = hasPreemptions ? EXECUTIONS_WITH_PREEMPTIONS : EXECUTIONS;
    }

    /**
     * Runs the search. The coordinator must just have replayed the saved schedule.
     *
     * @param varies false to only follow the schedule
     */
    public Result run(boolean varies) {
        CallLog calls = coordinator.world().port().calls();
        calls.alwaysKeep(
                Retiming.namedFaults(saved).stream().map(fault -> fault.point().orElseThrow().call().route()).toList());
        try {
            if (saved.isScript()) {
                playVariantsOfScript();
            } else if (coordinator.world().deviations().areEnabled()) {
                searchDeviations(varies);
            } else {
                search(varies);
            }
        } finally {
            calls.alwaysKeep(List.of());
            coordinator.world().deviations().observe(null);
        }
        return new Result(executions.count(), executions.best(), followed);
    }

    /** Returns the variant that has begun last. Another thread may ask for it if the search hangs. */
    public Variant latest() {
        return executions.latest();
    }

    private void playVariantsOfScript() {
        ScriptTranslation translation = new ScriptTranslation(saved, coordinator.target().workload().requestList());
        Variant translated = translation.translated();
        if (!translated.equals(Variant.of(saved))) {
            followed = Optional.of(executions.play(translated));
            executions.consider(followed.get());
        }
        Schedule script = translated.toSchedule(saved.header());
        List<Schedule> variants =
                mayGoOn() ? coordinator.judges().stream().flatMap(judge -> judge.variants(script).stream()).toList()
                        : List.of();
        for (int i = 0; i < variants.size() && mayGoOn(); i++) {
            executions.consider(executions.play(translation.numbered(variants.get(i))));
        }
    }

    private void searchDeviations(boolean varies) {
        StepSites steps = new StepSites();
        coordinator.world().deviations().observe(steps::add);
        DeviationVariants variants = new DeviationVariants(saved, sites, steps, rng);
        follow(NumberedEvent.allOf(saved), variants::follow);
        // Keep the recorded thread names unless a violation confirms the new ones.
        followed = followed.filter(execution -> variants.hasRecordedOwners(execution.attempted()));
        while (varies && mayGoOn()) {
            PreemptionSites.Observer observer = sites.newObserver();
            runOnce(variants.next(), FollowerStyle.eventForEvent(true), observer);
            variants.recordHits(observer.hitCount());
        }
    }

    private void search(boolean varies) {
        CommandTranslation commands = new CommandTranslation(saved, coordinator);
        follow(commands.first(), sites::follow);
        if (varies && isTimed() && mayGoOn() && StartDelay.earlyRequests(coordinator.world()) > 0) {
            startDelayNanos = StartDelay.measure(commands.first(), this::earlyRequestsOf);
        }
        if (startDelayNanos > 0 && mayGoOn()) {
            Optional<NearbyExecution> undelayed = followed.filter(execution -> execution.lost().isEmpty());
            follow(TimeVariation.delayed(commands.first(), startDelayNanos), sites::follow);
            followed = undelayed.isPresent() ? undelayed : followed;
        }
        boolean mayHaveNewNames = varies && !isTimed() && !followed.orElseThrow().isEventForEvent() && mayGoOn();
        UnaryOperator<NumberedEvent> renaming = mayHaveNewNames
                ? new NameSearch(saved, this::tryNames).run(commands.first())
                : UnaryOperator.identity();
        followed = followed.filter(_ -> !commands.isAmbiguous());
        for (int number = 0; varies && mayGoOn(); number++) {
            List<NumberedEvent> events = number < 2 ? commands.first() : commands.random(rng);
            // The new names may be wrong, so every third variant keeps the recorded ones.
            runVariant(number % 3 == 2 ? events : events.stream().map(renaming).toList(), number);
        }
    }

    private void tryNames(List<NumberedEvent> events, NameCandidates candidates) {
        if (!executions.areDecisive()) {
            executions.probe(new Variant(saved.header().seed(), events),
                    new StepFollower(events, sites.newObserver(), FollowerStyle.PATIENT, new Rng(0), candidates));
        }
    }

    private boolean mayGoOn() {
        return !executions.areDecisive() && executions.count() < limit && executions.steps() < MAX_STEPS;
    }

    private boolean isTimed() {
        return saved.header().timing().simulated();
    }

    private int earlyRequestsOf(List<NumberedEvent> commands) {
        if (executions.areDecisive()) {
            return 0;
        }
        executions.probe(new Variant(saved.header().seed(), commands), sites.newObserver());
        return StartDelay.earlyRequests(coordinator.world());
    }

    /** Follows the events, and again whenever an execution has shown a better operation for a preemption. */
    private void follow(List<NumberedEvent> events, UnaryOperator<List<NumberedEvent>> aim) {
        List<NumberedEvent> aimed = events;
        List<NumberedEvent> previous;
        do {
            previous = aimed;
            followed = Optional.of(runAtCalls(new Variant(saved.header().seed(), aimed),
                    FollowerStyle.eventForEvent(isTimed())));
            aimed = aim.apply(events);
        } while (!aimed.equals(previous) && mayGoOn());
    }

    private void runVariant(List<NumberedEvent> commands, int number) {
        // Up to half of the variants try one other operation for one preemption, and keep all else.
        boolean keepsTiming = number == 0 || (number % 2 == 0 && number / 2 <= sites.likelyAlternatives());
        List<NumberedEvent> events =
                keepsTiming ? sites.alternative(commands, number / 2) : sites.random(commands, rng);
        if (isTimed() && !keepsTiming) {
            // The recorded commands may have waited for the start too.
            double share = rng.chance(0.5) ? 1 : rng.nextDouble();
            events = TimeVariation.random(TimeVariation.delayed(events, TimeVariation.rounded(share * startDelayNanos)),
                    rng);
        }
        long seed = !keepsTiming && number > 2 && rng.chance(OTHER_SEED_PROBABILITY)
                ? rng.nextLong()
                : saved.header().seed();
        runAtCalls(new Variant(seed, events),
                isTimed() && keepsTiming && number > 0
                        ? FollowerStyle.eventForEvent(true)
                        : FollowerStyle.ofVariant(number, rng));
    }

    /** Runs a variant, and runs it again if a fault has to move to the call that it names. */
    private NearbyExecution runAtCalls(Variant variant, FollowerStyle style) {
        NearbyExecution first = runOnce(variant, style, sites.newObserver());
        if (Retiming.namedFaults(saved).isEmpty()) {
            return first;
        }
        return executions.withFaultsAtCalls(first, sites.newObserver())
                .map(moved -> runOnce(moved, style, sites.newObserver())).orElse(first);
    }

    private NearbyExecution runOnce(Variant variant, FollowerStyle style, PreemptionSites.Observer observer) {
        Follower follower = isTimed()
                ? new TimedFollower(variant.events(), observer, style, rng.chance(style.earlyStepProbability()))
                : new StepFollower(variant.events(), observer, style, rng.fork(), StepFollower.Listener.NONE);
        NearbyExecution execution = executions.follow(variant, follower);
        executions.consider(execution);
        return execution;
    }
}
