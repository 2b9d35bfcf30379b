package dev.heddle.cli.distribution;

import dev.heddle.cli.distribution.DistributionOptions.Part;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.fuzz.TallyFormat;
import dev.heddle.runner.CampaignSettings;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result file of {@code fuzz --share}. Each line is a key and its values, separated by tabs.
 *
 * @param arguments the target and the {@linkplain CommandSettings#RECORDED recorded} options of {@code fuzz}
 * @param settings the settings that all parts have in common, by name
 * @param finds the numbers of the executions that found something
 */
public record PartFile(Part part, List<String> arguments, CampaignSettings settings, List<Long> finds, Tally tally) {
    /** The last line, which shows that the file was not truncated. */
    private static final String END = "end";

    /** @throws IllegalArgumentException if an argument could make {@code fuzz} read or write a file */
    public PartFile {
        // The command line would read an argument that begins with @ as the name of a file with more arguments.
        if (arguments.isEmpty() || !arguments.get(0).matches("[^-@\"'\\s].*") || !arguments.stream().skip(1)
                .allMatch(
                        option -> CommandSettings.RECORDED.stream().anyMatch(name -> option.startsWith(name + "=")))) {
            throw new IllegalArgumentException("unexpected arguments " + arguments);
        }
    }

    /** Returns true if the file is named like a part file. */
    public static boolean isName(Path file) {
        return file.getFileName().toString().matches("part-[0-9]+-of-[0-9]+\\.txt");
    }

    String name() {
        return "part-" + part.number() + "-of-" + part.of() + ".txt";
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("part\t" + part.number() + "\t" + part.of());
        arguments.forEach(argument -> lines.add("argument\t" + argument));
        settings.values().forEach((name, value) -> lines.add("setting\t" + name + "\t" + value));
        finds.forEach(execution -> lines.add("find\t" + execution));
        lines.addAll(TallyFormat.write(tally));
        lines.add(END);
        return String.join("\n", lines) + "\n";
    }

    /** @throws UsageException if the file cannot be read or is malformed */
    public static PartFile read(Path file) {
        Part part = null;
        List<String> arguments = new ArrayList<>();
        SortedMap<String, String> settings = new TreeMap<>();
        List<Long> finds = new ArrayList<>();
        try {
            List<String> lines = Files.readAllLines(file);
            for (String line : lines) {
                String[] values = line.split("\t", -1);
                switch (values[0]) {
                    case "part" -> part = Part.parse(values[1] + "/" + values[2]);
                    case "argument" -> arguments.add(values[1]);
                    case "setting" -> settings.put(values[1], values[2]);
                    case "find" -> finds.add(Long.parseLong(values[1]));
                    default -> {}
                }
            }
            if (part == null || !lines.get(lines.size() - 1).equals(END)) {
                throw new IllegalArgumentException();
            }
            return new PartFile(part, arguments, new CampaignSettings(settings), finds, TallyFormat.read(lines));
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (RuntimeException e) {
            throw new UsageException(
                    file + " is damaged, or was not written by 'fuzz --share'; run this part again", e);
        }
    }
}
