package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.WholeFile;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file with the verdicts of one module or one part of a suite, which {@code merge} reads. Its first line names the
 * part. Each further line is a verdict, whose values are separated by tabs.
 *
 * @param suite a number that all parts of the same module have in common
 */
public record SuiteResults(int suite, Share share, List<TestVerdict> verdicts) {
    /** Returns true if a file is named like a file of results. */
    public static boolean isName(Path file) {
        return file.getFileName().toString().matches("tests-[0-9]+-of-[0-9]+\\.txt");
    }

    /** Writes the file into a folder, and returns it. */
    public Path write(Path folder) throws IOException {
        StringBuilder text = new StringBuilder(share.number() + "/" + share.of() + "\t" + suite + "\n");
        for (TestVerdict verdict : verdicts) {
            TestVerdict.Executions orders = verdict.executions();
            TestVerdict.Saved files =
                    Objects.requireNonNullElse(verdict.files(), new TestVerdict.Saved(null, null, null));
            text.append(Stream.of(verdict.className(), verdict.test(), verdict.outcome().name(), orders.count(),
                    orders.failed(), orders.firstFailed(), orders.seconds(), verdict.message(),
                    String.join("\n", verdict.details()), within(folder, files.schedule()),
                    within(folder, files.page()), files.replay(), orders.neglected(), verdict.reason().cause(),
                    verdict.reason().followsFixture())
                    .map(value -> Objects.toString(value, "").replace("\\", "\\\\").replace("\t", "\\t")
                            .replace("\n", "\\n").replace("\r", "\\r"))
                    .collect(Collectors.joining("\t", "", "\n")));
        }
        // A result of an earlier run in other parts would count twice.
        try (Stream<Path> earlier = Files.list(Files.createDirectories(folder))) {
            for (Path file : earlier.filter(SuiteResults::isName).toList()) {
                if (!file.toString().endsWith("-of-" + share.of() + ".txt")) {
                    Files.delete(file);
                }
            }
        }
        return WholeFile.write(file(folder, share), text.toString());
    }

    /** Returns the file of a part in a folder. */
    public static Path file(Path folder, Share share) {
        return folder.resolve("tests-" + share.number() + "-of-" + share.of() + ".txt");
    }

    private static Path within(Path folder, Path file) {
        return file == null ? null : folder.toAbsolutePath().relativize(file.toAbsolutePath());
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
        try {
            List<String> lines = Files.readAllLines(file);
            String[] heading = lines.get(0).split("\t", -1);
            return new SuiteResults(Integer.parseInt(heading[1]), Share.parse(heading[0]),
                    lines.stream().skip(1).map(line -> verdict(line, file)).toList());
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (RuntimeException e) {
            throw new UsageException(file + " is damaged, or was not written by 'test'; run this part again", e);
        }
    }

    private static TestVerdict verdict(String line, Path file) {
        List<String> values = Stream.of(line.split("\t", -1)).map(String::translateEscapes).toList();
        TestVerdict.Executions orders = new TestVerdict.Executions(Integer.parseInt(values.get(3)),
                Integer.parseInt(values.get(4)), values.get(5).isEmpty() ? null : Integer.valueOf(values.get(5)),
                Double.parseDouble(values.get(6)), Boolean.parseBoolean(values.get(12)));
        Function<String, Path> saved = name -> name.isEmpty() ? null : file.resolveSibling(name);
        return new TestVerdict(values.get(0), values.get(1), TestVerdict.Kind.valueOf(values.get(2)), orders,
                new TestVerdict.Reason(values.get(7), values.get(8).lines().toList(), values.get(13),
                        Boolean.parseBoolean(values.get(14))),
                new TestVerdict.Saved(saved.apply(values.get(9)), saved.apply(values.get(10)), values.get(11)));
    }
}
