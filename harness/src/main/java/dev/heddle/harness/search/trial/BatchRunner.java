package dev.heddle.harness.search.trial;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One run of a batch, in as few executions as possible. It has the only rule for sharing a start:
 *
 * <p>A trial follows others in their execution whenever its player can do that. But sharing is only a filter. A trial
 * that has not passed, or whose execution has failed before it was checked, is repeated from a fresh start, just as a
 * replay would run it.
 */
public final class BatchRunner<T> {
    private final TrialPlayer<T> player;
    private final Reporter reporter;
    private final WaitingTrials<T> waiting;
    private final List<T> discoveries = new ArrayList<>();
    /** The failures that have been traced to a trial, in order. */
    private final List<Outcome> reported = new ArrayList<>();

    private BatchRunner(TrialPlayer<T> player, Reporter reporter) {
        this.player = player;
        this.reporter = reporter;
        waiting = new WaitingTrials<>(player::sharingOf);
    }

    /** Runs the trials of a batch, and those that follow from them, unless the search ends first. */
    public static <T> void run(Batch<T> batch, TrialContext context) {
        run(batch.player().apply(context), batch.trials(), context.reporter());
    }

    static <T> void run(TrialPlayer<T> player, List<T> trials, Reporter reporter) {
        new BatchRunner<>(player, reporter).run(trials);
    }

    private void run(List<T> trials) {
        waiting.addFirst(trials);
        while (!waiting.isEmpty() && reporter.wantsMore()) {
            play(waiting.takeFirst(), waiting);
        }
        if (waiting.isEmpty()) {
            player.batchEnded(discoveries);
        }
    }

    /** Plays one execution with a trial, and with some candidates after it. */
    private void play(T first, WaitingTrials<T> candidates) {
        Suspects<T> suspects = player.play(first, new Followers(candidates));
        if (suspects.failure().isPresent()) {
            isolateCause(suspects.failure().get(), suspects.attempts());
        } else if (!suspects.attempts().isEmpty()) {
            repeatOrAccept(suspects.attempts());
        }
    }

    private final class Followers implements TrialQueue<T> {
        private final WaitingTrials<T> candidates;

        Followers(WaitingTrials<T> candidates) {
            this.candidates = candidates;
        }

        @Override
        public Optional<T> peek(Predicate<T> wanted) {
            return reporter.wantsMore() ? candidates.peekFollower(wanted) : Optional.empty();
        }

        @Override
        public void remove(T trial) {
            candidates.removeFollower(trial);
        }

        @Override
        public void complete(Attempt<T> attempt) {
            if (attempt.status() == TrialStatus.PASSED || attempt.repetition().isEmpty()) {
                accept(attempt);
            } else {
                waiting.addRepetition(attempt.repetition().get());
            }
        }
    }

    private void accept(Attempt<T> attempt) {
        reporter.record(attempt.results().entries());
        waiting.addFirst(attempt.results().followUps());
        discoveries.addAll(attempt.results().discoveries());
    }

    /** Queues the suspects for a fresh start, or accepts the last attempt if it has already had one. */
    private void repeatOrAccept(List<Attempt<T>> suspects) {
        if (last(suspects).repetition().isPresent()) {
            waiting.addRepetition(last(suspects).repetition().get());
            earlierRepetitions(suspects).forEach(waiting::addLast);
        } else {
            accept(last(suspects));
        }
    }

    /** Reports the simplest execution with a failure, which is the held one if no single trial repeats it. */
    private void isolateCause(HeldFailure failure, List<Attempt<T>> suspects) {
        if (failure.outcome() instanceof Outcome.Violated && last(suspects).repetition().isPresent()) {
            if (repeatUntilFailure(suspects, failure.outcome())) {
                failure.dismiss();
                return;
            }
            if (!reporter.wantsMore()) {
                // Not all suspects have been repeated, so the failure is held until the search ends.
                return;
            }
        }
        accept(last(suspects));
        reported.add(failure.outcome());
        failure.report();
    }

    /** Repeats suspects until one of them has the given failure, and returns true if one has. */
    private boolean repeatUntilFailure(List<Attempt<T>> suspects, Outcome failure) {
        int known = reported.size();
        BooleanSupplier isRepeated = () -> reported.stream().skip(known).anyMatch(failure::sameAs);
        WaitingTrials<T> repetitions = new WaitingTrials<>(player::sharingOf);
        repetitions.addFirst(earlierRepetitions(suspects));
        // The last suspect goes first, as a failure mostly follows its cause soon.
        play(last(suspects).repetition().orElseThrow(), repetitions);
        while (!repetitions.isEmpty() && !isRepeated.getAsBoolean() && reporter.wantsMore()) {
            play(repetitions.takeFirst(), repetitions);
        }
        // The remaining ones are no longer under suspicion.
        suspects.stream().filter(suspect -> repetitions.contains(suspect.repetition().orElseThrow()))
                .map(Attempt::trial).forEach(waiting::addLast);
        return isRepeated.getAsBoolean();
    }

    /** Returns the repetitions of all suspects but the last. They may follow that one in its execution. */
    private List<T> earlierRepetitions(List<Attempt<T>> suspects) {
        return suspects.stream().limit(suspects.size() - 1L).map(suspect -> suspect.repetition().orElseThrow())
                .toList();
    }

    private Attempt<T> last(List<Attempt<T>> attempts) {
        return attempts.getLast();
    }
}
