package dev.heddle.cli.distribution;

import dev.heddle.harness.fuzz.Tally;
import dev.heddle.runner.ResultFile;
import dev.heddle.runner.Share;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.search.CampaignSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The result of {@code fuzz --share}, which {@code merge} reads from a {@link ResultFile}.
 *
 * @param arguments the target and the {@linkplain CommandSettings#RECORDED recorded} options of {@code fuzz}
 * @param settings the settings that all parts have in common, by name
 * @param finds the numbers of the executions that found something
 */
public record PartFile(Share part, List<String> arguments, CampaignSettings settings, List<Long> finds, Tally tally) {
    /** @throws IllegalArgumentException if an argument could make {@code fuzz} read or write a file */
    public PartFile {
        Stream.of(part, settings, tally).forEach(Objects::requireNonNull);
        // The command line would read an argument that begins with @ as the name of a file with more arguments.
        if (arguments.isEmpty() || !arguments.get(0).matches("[^-@\"'\\s].*") || !arguments.stream().skip(1)
                .allMatch(
                        option -> CommandSettings.RECORDED.stream().anyMatch(name -> option.startsWith(name + "=")))) {
            throw new IllegalArgumentException("unexpected arguments " + arguments);
        }
    }

    /** Returns true if the file is named like a part file. */
    public static boolean isName(Path file) {
        return file.getFileName().toString().matches("part-[0-9]+-of-[0-9]+\\.json");
    }

    /** Saves this result, and returns its file. */
    Path saveIn(RunFiles files) {
        String name = "part-" + part.number() + "-of-" + part.of() + ".json";
        return files.save(name, ResultFile.text(this, null));
    }

    /** @throws UsageException if the file cannot be read or is malformed */
    public static PartFile read(Path file) {
        return ResultFile.read(file, PartFile.class, "fuzz --share");
    }
}
