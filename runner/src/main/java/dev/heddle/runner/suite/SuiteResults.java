package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.WholeFile;
import dev.heddle.runner.ResultFile;
import dev.heddle.runner.Share;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The verdicts of one module or one part of a suite, which {@code merge} reads from a {@link ResultFile}.
 *
 * @param suite a number that all parts of the same module have in common
 */
public record SuiteResults(int suite, Share share, List<TestVerdict> verdicts) {
    public SuiteResults {
        Objects.requireNonNull(share, "share");
        verdicts = List.copyOf(verdicts);
    }

    /** Returns true if a file is named like a file of results. */
    public static boolean isName(Path file) {
        return file.getFileName().toString().matches("tests-[0-9]+-of-[0-9]+\\.json");
    }

    /** Writes the file into a folder, and returns it. */
    public Path write(Path folder) throws IOException {
        // A result of an earlier run in other parts would count twice.
        try (Stream<Path> earlier = Files.list(Files.createDirectories(folder))) {
            for (Path file : earlier.filter(SuiteResults::isName).toList()) {
                if (!file.toString().endsWith("-of-" + share.of() + ".json")) {
                    Files.delete(file);
                }
            }
        }
        return WholeFile.write(file(folder, share), ResultFile.text(this, folder));
    }

    /** Returns the file of a part in a folder. */
    public static Path file(Path folder, Share share) {
        return folder.resolve("tests-" + share.number() + "-of-" + share.of() + ".json");
    }

    /**
     * Returns the verdicts of several files.
     *
     * @param complete true if all parts must be among the files
     * @throws UsageException if a file is unreadable, or the result of a part is missing
     */
    public static List<TestVerdict> merge(List<Path> files, boolean complete) {
        List<SuiteResults> parts = files.stream().map(SuiteResults::read).toList();
        for (SuiteResults part : complete ? parts : List.<SuiteResults>of()) {
            for (int number = 1; number <= part.share.of(); number++) {
                Share needed = new Share(number, part.share.of());
                if (parts.stream().noneMatch(other -> other.suite == part.suite && other.share.equals(needed))) {
                    throw new UsageException("a result of part " + number + " of " + part.share.of()
                            + " is missing; run that part with the same tests, and name its folder too");
                }
            }
        }
        // A folder that was used for several parts, and copied after each, has the same verdicts twice.
        Set<Object> seen = new HashSet<>();
        return parts.stream().flatMap(part -> part.verdicts.stream())
                .filter(verdict -> seen.add(List.of(verdict.name(), verdict.outcome(), verdict.executions())))
                .sorted(Comparator.comparing(TestVerdict::className)).toList();
    }

    static SuiteResults read(Path file) {
        return ResultFile.read(file, SuiteResults.class, "test");
    }
}
