package dev.heddle.cli.distribution;

import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.ExecutionQueue;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.search.CampaignSettings;
import dev.heddle.runner.search.Distribution;
import dev.heddle.runner.search.RepeatedFinds;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A campaign whose parts have already run. Only their failing executions run again. */
final class MergedParts implements Distribution {
    private final SortedMap<Integer, PartFile> parts;
    private final int of;
    private final Consumer<String> notes;
    private Optional<String> lost = Optional.empty();

    private MergedParts(SortedMap<Integer, PartFile> parts, int of, Consumer<String> notes) {
        this.parts = parts;
        this.of = of;
        this.notes = notes;
    }

    /**
     * Reads the results of all parts.
     *
     * @param notes receives a remark if a part is missing, but another has a find
     * @throws UsageException if the parts do not match
     */
    static MergedParts read(List<Path> files, CampaignSettings settings, Consumer<String> notes) {
        SortedMap<Integer, PartFile> parts = new TreeMap<>();
        for (Path file : files) {
            PartFile result = PartFile.read(file);
            try {
                settings.compare((name, value) -> result.settings().values().getOrDefault(name, ""));
            } catch (UsageException e) {
                throw new UsageException(
                        e.getMessage() + ", and give 'merge' the same --classpath, --config and --accept", e);
            }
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
        return new MergedParts(parts, of, notes);
    }

    @Override
    public ExecutionQueue queue(CampaignOptions options) {
        List<Long> finds = parts.values().stream().flatMap(result -> result.finds().stream()).sorted().toList();
        String missing = IntStream.rangeClosed(1, of).filter(number -> !isComplete(number, options))
                .mapToObj(number -> number + "/" + of).collect(Collectors.joining(", "));
        String what = "the results of " + missing + " are missing or incomplete";
        if (!missing.isEmpty() && finds.isEmpty()) {
            lost = Optional.of(what + ", and the others found nothing; run 'fuzz' with --share for each of them");
        } else if (!missing.isEmpty()) {
            notes.accept(what + "; those parts may contain an earlier find");
        }
        return new RepeatedFinds(finds);
    }

    /** Returns true if a part has a find or has used up its budget. A time limit may leave it a single execution. */
    private boolean isComplete(int number, CampaignOptions options) {
        PartFile part = parts.get(number);
        long assigned = Math.floorDiv(options.executions() - number, of) + 1;
        long needed = options.timeNanos() == Long.MAX_VALUE ? assigned : Math.min(1, assigned);
        return part != null && (!part.finds().isEmpty() || part.tally().executions() >= needed);
    }

    @Override
    public Optional<String> lostExecutions() {
        return lost;
    }

    @Override
    public Tally total(Tally own) {
        return parts.values().stream().map(PartFile::tally).reduce(Tally.NONE, Tally::plus);
    }
}
