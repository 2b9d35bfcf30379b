package dev.heddle.runner.verify;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.Verification;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.JvmFlags;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Verifies schedules with {@code heddle replay} in a child JVM.
 *
 * @param arguments returns the command and options that replay a schedule
 * @param notes receives a note if the replay ended without a result
 */
public record FreshJvmVerifier(FreshJvm jvm, Function<Path, List<String>> arguments, RunControl control,
        Consumer<String> notes) implements Verifier {

    /** The parts of the output of {@code replay --json} that are needed here. */
    private record Replays(List<Replayed> schedules) {}

    private record Replayed(List<String> details, Optional<RejectedJson> rejected) {}

    private record RejectedJson(String what, boolean exceedsLimit) {}

    @Override
    public Verification verify(Path file, Schedule schedule) {
        FreshJvm.Result result;
        try {
            List<String> command = new ArrayList<>(arguments.apply(file));
            command.addAll(List.of("--exact", "--no-explanation", "--json"));
            result = jvm.run(JvmFlags.SHORT_RUN.compiler(), command);
        } catch (IOException e) {
            return unknown(String.valueOf(e.getMessage()));
        }
        Optional<Replayed> replayed = parse(result.out());
        String said = replayed.map(one -> String.join("\n", one.details)).orElse(result.text());
        Optional<RejectedJson> overLimit = replayed.flatMap(Replayed::rejected).filter(RejectedJson::exceedsLimit);
        if (overLimit.isPresent()) {
            // The limit depends on the machine, so reaching it does not disprove the violation.
            return unknown(overLimit.get().what);
        }
        return switch (result.exit()) {
            case ExitCode.VIOLATION -> Verification.CONFIRMED;
            case ExitCode.INTERRUPTED -> Verification.NONE;
            case ExitCode.DIVERGED, ExitCode.NOT_REPRODUCED -> new Verification(Status.DIVERGED, said);
            case ExitCode.UNSUPPORTED -> new Verification(Status.UNSUPPORTED, said);
            default -> unknown("it exited with code " + result.exit() + (said.isEmpty() ? "" : ": " + said));
        };
    }

    /** Reports a replay that ended without a verdict. */
    private Verification unknown(String why) {
        if (!control.stopRequested()) {
            notes.accept("the failure could not be replayed in a fresh JVM: " + why);
        }
        return Verification.NONE;
    }

    @Override
    public String command(Path file) {
        return Launch.replayCommand(file.toString(), arguments.apply(file));
    }

    /** Returns empty if the JVM ended before it had replayed the schedule. Some JVM flags print lines of their own. */
    private static Optional<Replayed> parse(String output) {
        try {
            return output.lines().filter(line -> line.startsWith("{")).findFirst()
                    .map(json -> JsonMapper.DEFAULT.convert(JsonMapper.parse(json), Replays.class).schedules.get(0));
        } catch (IllegalArgumentException endedEarly) {
            return Optional.empty();
        }
    }
}
