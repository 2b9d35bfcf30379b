package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineStrategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.SearchPosition;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The runner of scripts on one coordinator. Its outcomes leave out the findings, which need further executions. */
public final class ScriptRunner {
    private final Coordinator coordinator;
    private Optional<Transcript> transcript = Optional.empty();

    private record ScriptStrategy(Script script, Strategy steps) implements Strategy.Scripted {
        @Override
        public @Nullable Action choose(World world) {
            return steps.choose(world);
        }

        @Override
        public List<Event> events() {
            return script.events();
        }
    }

    public ScriptRunner(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** Runs a script from a fresh start, followed by a recovery phase. */
    public Outcome play(long seed, Script script, StepListener listener) {
        return play(seed, script, listener, SearchPosition.OTHER);
    }

    /** Like {@link #play(long, Script, StepListener)}, at a position in a search. */
    public Outcome play(long seed, Script script, StepListener listener, SearchPosition position) {
        forgetTranscript();
        Function<ScriptPlayer, Routine> program = player -> player.afterStartup(script.waits(),
                () -> Routine.of(player.play(script, played -> transcript = Optional.of(played)),
                        player.beginRecovery(coordinator.target().recoveryMillis())));
        return coordinator.run(seed, new ScriptStrategy(script, stepsOf(program)), listener, position);
    }

    /** Runs an execution that may play any number of scripts, and so has no schedule. */
    public Outcome runWithoutSchedule(long seed, Function<ScriptPlayer, Routine> program) {
        return coordinator.run(seed, stepsOf(program), StepListener.NONE);
    }

    private Strategy stepsOf(Function<ScriptPlayer, Routine> program) {
        return new RoutineStrategy(world -> {
            ScriptPlayer player = new ScriptPlayer(world, coordinator.target().workload());
            return player.followed(program.apply(player));
        });
    }

    /** Returns the script that the last execution has played, if any. */
    public Optional<Script> script() {
        return coordinator.script().map(strategy -> ((ScriptStrategy) strategy).script);
    }

    /** Returns the transcript of the last script that was played, unless its execution has ended before it. */
    public Optional<Transcript> transcript() {
        return transcript;
    }

    /** Drops the last transcript, so that it is not taken for that of a script which cannot be played. */
    public void forgetTranscript() {
        transcript = Optional.empty();
    }
}
