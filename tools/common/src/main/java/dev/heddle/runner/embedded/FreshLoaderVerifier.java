package dev.heddle.runner.embedded;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.Verification;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.run.ReplayJudge;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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
        try (ScenarioSource source =
                EmbeddedHost.guarded(() -> new ScenarioSource(scenario, classPath, Extensions.ALL))) {
            ResolvedTarget target = EmbeddedHost.open(source, schedule.header());
            ReplayJudge judge =
                    new ReplayJudge(ScheduleFile.of(file, schedule), Waivers.NONE, Set.of(), false).comparingHashes();
            Replay replay = new Replay(schedule, Replay.Mode.EXACT, 1, judge.comparesHashes(), Set.of());
            return verification(judge, replay.run(target.target(), target.invariants()));
        } catch (Exception | HookError e) {
            return new Verification(Status.DIVERGED, e.toString());
        }
    }

    private static Verification verification(ReplayJudge judge, Replay.Result replay) {
        try {
            return verification(judge.asReproduction(replay));
        } catch (UsageException unreadableHashes) {
            return Verification.NONE;
        }
    }

    private static Verification verification(CaseResult replayed) {
        if (replayed.unsupportedAction().filter(Problem.Unsupported::exceedsLimit).isPresent()) {
            // The limit depends on the machine, so reaching it does not disprove the violation.
            return Verification.NONE;
        }
        return switch (replayed.status()) {
            case FAILED -> Verification.CONFIRMED;
            case UNSUPPORTED, DIVERGED -> new Verification(replayed.status(), replayed.message());
            default -> new Verification(Status.DIVERGED, "");
        };
    }

    @Override
    public String command(Path file) {
        return replayCommand.apply(file);
    }
}
