package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.outcome.StartingState;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptPlayer;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.routine.Routine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** An execution that starts the system once, and plays many scripts with a cheap reset between them. */
final class SharedExecution {
    private static final int READS_AFTER_FAULT = 3;

    private final ListContext context;
    private final ListSurvey survey;
    private final DataReset reset;

    /** The actions that restore the state after each setup. */
    private final Map<List<ListedSend>, BooleanSupplier> checkpoints = new HashMap<>();

    private boolean failedToRestore;

    SharedExecution(ListContext context, ListSurvey survey, DataReset reset) {
        this.context = context;
        this.survey = survey;
        this.reset = reset;
    }

    /**
     * Plays scripts until there are none left, or a reset fails. A recovery phase follows the last.
     *
     * @param receiver gets the transcript of each script before the next one is asked for
     */
    Outcome run(Supplier<Optional<Script>> scripts, Consumer<Transcript> receiver) {
        Script.Waits waits = survey.run().script().waits();
        // A script sends its second request, or repeats its first, up to a minute after the check of its login.
        Duration loginAge = survey.resetting().loginAge().minusMinutes(1).minusSeconds(waits.pace());
        return context.runWithoutSchedule(player -> player.afterStartup(waits, () -> Routine.of(
                Routine.run(() -> player.client().trustLoginsFor(loginAge)),
                reset == DataReset.ROWS ? saveEachState(player) : Routine.NOTHING,
                Routine.whileAny(() -> failedToRestore || player.hasGivenUp() ? Optional.empty()
                        : scripts.get().map(script -> play(player, script, receiver))),
                player.beginRecovery(context.trials().coordinator().target().recoveryMillis()))));
    }

    /** Sends all requests before any trial, which could use up the ids that the list expects. */
    private Routine saveEachState(ScriptPlayer player) {
        Script.Waits waits = survey.run().script().waits();
        return Routine.of(Routine.run(() -> save(player, List.of())),
                Routine.forEach(IntStream.range(0, survey.size()).boxed().toList(), index -> Routine.of(
                        player.setUp(List.of(survey.exchange(index).send()), waits, ignored -> {}),
                        Routine.run(() -> save(player, survey.before(index + 1))))));
    }

    /**
     * Without state in memory, the reads only repeat the rows. But HTTP's own promises are about reads, and after a
     * fault, a few of them show whether the service still works.
     */
    private static int usefulReads(Perturbation perturbation) {
        if (perturbation instanceof Perturbation.Repetition || perturbation.equals(Perturbation.NONE)) {
            return Integer.MAX_VALUE;
        }
        return perturbation instanceof Perturbation.FailedCall ? READS_AFTER_FAULT : 0;
    }

    private void save(ScriptPlayer player, List<ListedSend> setup) {
        checkpoints.put(setup, player.client().checkpoint().orElse(() -> false));
    }

    private Routine play(ScriptPlayer player, Script script, Consumer<Transcript> receiver) {
        List<Exchange> setup = new ArrayList<>();
        if (reset == DataReset.NEW_VALUES) {
            player.client().startOver();
            StartingState start = player.client().startingState();
            player.client().leaveOutReads(script.traits().unread());
            return Routine.of(player.client().readLists(start),
                    player.setUp(script.setup(), script.waits(), setup::add),
                    player.perturb(script, setup, () -> start, receiver));
        }
        int saved = script.setup().size();
        while (!checkpoints.containsKey(script.setup().subList(0, saved))) {
            saved--;
        }
        failedToRestore = !Objects.requireNonNull(checkpoints.get(script.setup().subList(0, saved))).getAsBoolean();
        if (failedToRestore) {
            return Routine.NOTHING;
        }
        player.client().limitReads(usefulReads(script.perturbation()));
        List<ListedSend> rest = script.setup().subList(saved, script.setup().size());
        boolean changesState = !rest.isEmpty() || player.client().hasOldLogin();
        return Routine.of(player.setUp(rest, script.waits(), setup::add), player.client().renewLogins(),
                changesState ? Routine.run(() -> save(player, script.setup())) : Routine.NOTHING,
                player.perturb(script, setup, player.client()::startingState, receiver));
    }
}
