package dev.heddle.runner.embedded;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.Verification;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Verifies schedules with newly loaded classes. */
final class FreshLoaderVerifier implements Verifier {
    private final List<Path> classPath;
    private final Function<Path, String> replayCommand;

    FreshLoaderVerifier(List<Path> classPath, Function<Path, String> replayCommand) {
        this.classPath = classPath;
        this.replayCommand = replayCommand;
    }

    @Override
    public Verification verify(Path file, Schedule schedule) {
        String scenario = schedule.header().target();
        // Each replay has its own classes, because the static state of a library outlives an execution.
        try (ScenarioSource source = EmbeddedHost.guarded(() -> new ScenarioSource(scenario, classPath))) {
            ResolvedTarget target = EmbeddedHost.open(source, schedule.header());
            return verdictOn(Replay.strict(schedule).run(target.target(), target.invariants()).outcome(), schedule);
        } catch (Exception | HookError e) {
            return new Verification(Status.DIVERGED, e.toString());
        }
    }

    private static Verification verdictOn(Outcome outcome, Schedule schedule) {
        if (outcome instanceof Outcome.Unsupported unsupported) {
            if (unsupported.uncontrolled().exceedsLimit()) {
                // The limit depends on the machine, so reaching it does not disprove the violation.
                return Verification.NONE;
            }
            return new Verification(Status.UNSUPPORTED, unsupported.uncontrolled().what());
        }
        boolean isReproduced = outcome instanceof Outcome.Violated violated
                && violated.violation().sameSignature(schedule.header().violation());
        return isReproduced ? Verification.CONFIRMED : new Verification(Status.DIVERGED, "");
    }

    @Override
    public String command(Path file) {
        return replayCommand.apply(file);
    }
}
