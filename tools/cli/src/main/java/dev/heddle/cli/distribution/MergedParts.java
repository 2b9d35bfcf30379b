package dev.heddle.cli.distribution;

import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.ExecutionQueue;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.runner.CampaignSettings;
import dev.heddle.runner.Distribution;
import dev.heddle.runner.RepeatedFinds;
import dev.heddle.runner.UsageException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A campaign whose parts have already run. Only their failing executions run again. */
record MergedParts(Collection<PartFile> parts) implements Distribution {
    /**
     * Reads the results of all parts.
     *
     * @param notes receives a remark if a part is missing
     * @throws UsageException if the parts do not match, or a part is missing and the others found nothing
     */
    static MergedParts read(List<Path> files, CampaignSettings settings, Consumer<String> notes) {
        SortedMap<Integer, PartFile> parts = new TreeMap<>();
        for (Path file : files) {
            PartFile result = PartFile.read(file);
            settings.compare((name, value) -> result.settings().values().getOrDefault(name, ""));
            if (parts.put(result.part().number(), result) != null) {
                throw new UsageException("there are two results of part " + result.part().number() + ", one of them in "
                        + file + "; remove one");
            }
        }
        int of = parts.get(parts.firstKey()).part().of();
        if (parts.values().stream().anyMatch(result -> result.part().of() != of)) {
            throw new UsageException("some results are parts of " + of + ", others are not; give the results of one"
                    + " campaign");
        }
        String missing = IntStream.rangeClosed(1, of)
                .filter(number -> !parts.containsKey(number))
                .mapToObj(number -> number + "/" + of)
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            String what = "the results of " + missing + " are missing";
            if (parts.values().stream().allMatch(result -> result.finds().isEmpty())) {
                throw new UsageException(
                        what + ", and the others found nothing; run 'fuzz' with --share for each missing part");
            }
            notes.accept(what + "; those parts may contain an earlier find");
        }
        return new MergedParts(parts.values());
    }

    @Override
    public ExecutionQueue queue(CampaignOptions options) {
        return new RepeatedFinds(parts.stream().flatMap(result -> result.finds().stream()).sorted().toList());
    }

    @Override
    public Tally total(Tally own) {
        return parts.stream().map(PartFile::tally).reduce(Tally.NONE, Tally::plus);
    }
}
