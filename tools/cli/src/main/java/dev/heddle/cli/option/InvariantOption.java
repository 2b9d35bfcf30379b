package dev.heddle.cli.option;

import dev.heddle.harness.schedule.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that switch invariants on and off. */
public final class InvariantOption {
    @Option(
            names = "--invariant",
            paramLabel = "NAME",
            split = ",",
            description = "Check only these invariants; repeatable (default: all, or as recorded).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--skip-invariant",
            paramLabel = "NAME",
            split = ",",
            description = "Do not check these invariants; repeatable (default: none, or as recorded).")
    private List<String> skipped = new ArrayList<>();

    /** Returns the given options as arguments of another command. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        names.forEach(name -> arguments.addAll(List.of("--invariant", name)));
        skipped.forEach(name -> arguments.addAll(List.of("--skip-invariant", name)));
        return arguments;
    }

    /** Returns the recorded checks with the given options applied. Selecting an invariant overrides a recorded skip. */
    public Checks in(Checks recorded) {
        Stream<String> stillSkipped = recorded.skipped().stream().filter(name -> !names.contains(name));
        return new Checks(names.isEmpty() ? recorded.invariants() : names,
                Stream.concat(stillSkipped, skipped.stream()).distinct().toList());
    }
}
