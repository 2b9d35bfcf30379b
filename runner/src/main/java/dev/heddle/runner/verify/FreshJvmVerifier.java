package dev.heddle.runner.verify;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.Verification;
import dev.heddle.runner.Verification.Status;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Verifies schedules with {@code heddle replay} in a child JVM.
 *
 * @param options returns additional options, such as the classpath, for the schedules in a directory
 * @param notes receives a note if the replay ended without a result
 */
public record FreshJvmVerifier(FreshJvm jvm, Function<Path, List<String>> options, RunControl control,
        Consumer<String> notes) implements Verifier {
    @Override
    public Verification verify(Path file, Schedule schedule) {
        FreshJvm.Result result;
        try {
            // A single replay ends before the optimizing compiler pays off.
            result = jvm.run(List.of("-XX:TieredStopAtLevel=1"),
                    Stream.concat(arguments(file).stream(), Stream.of("--no-explanation", "--verifying")).toList());
        } catch (IOException e) {
            return unknown(e.getMessage());
        }
        String said = result.text();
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
        return Launch.replayCommand(file.toString(), arguments(file));
    }

    private List<String> arguments(Path file) {
        List<String> arguments = new ArrayList<>(List.of("replay", file.toString()));
        arguments.addAll(options.apply(file.resolveSibling("")));
        return arguments;
    }
}
