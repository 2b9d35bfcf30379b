package dev.heddle.scoreboard;

import dev.heddle.scoreboard.BugTable.Attempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The command {@code checks/scoreboard/run}. See this module's README. */
public final class Scoreboard {
    private static final String USAGE = """
            usage: checks/scoreboard/run [OPTION] [quick|tuning|held-out|correct|ROW|SHARD/SHARDS]...
              (no option)          fail unless most seeds find each bug, and each correct program passes;
                                   for quick, fail if a count differs from quick.txt
              --renew              write the counts of the quick rows to quick.txt
              --compare            search with all seeds, and compare with baseline.txt
              --against CHECKOUT   run each search here and in another checkout, and compare
              --baseline CHECKOUT  search with a checkout of bca47b84 for the rows that baseline.txt lacks""";
    private static final String NEVER_EXPECTED =
            ", which is never expected; fix the search, or choose another quick row in bugs.txt";

    private final Path root;
    private final Path directory;
    private final List<String> names;
    /** The checkouts and directories whose libraries are in the cache of rewritten classes. */
    private final Set<List<Object>> warm = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private Scoreboard(Path root, List<String> names) {
        this.root = root;
        this.names = names;
        directory = root.resolve("checks/scoreboard");
    }

    /** Runs the command. The first argument is the repository root; the rest are supplied by the user. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(
                new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
        List<String> words = new ArrayList<>(List.of(arguments));
        Path root = Path.of(words.remove(0));
        String option = !words.isEmpty() && words.get(0).startsWith("-") ? words.remove(0) : "";
        try {
            Path other = List.of("--against", "--baseline").contains(option) ? checkout(words) : root;
            Scoreboard board = new Scoreboard(root, words);
            switch (option) {
                case "" -> board.check();
                case "--renew" -> board.renew();
                case "--compare" -> board.compareWithBaseline();
                case "--against" -> board.compareWith(other);
                case "--baseline" -> board.completeBaseline(other);
                case "--help" -> System.out.println(USAGE);
                default -> throw new IllegalArgumentException(USAGE);
            }
            board.problems.forEach(System.err::println);
            System.exit(board.problems.isEmpty() ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    private static Path checkout(List<String> words) {
        if (words.isEmpty() || !Files.isExecutable(Path.of(words.get(0), "heddle"))) {
            throw new IllegalArgumentException(USAGE);
        }
        return Path.of(words.remove(0)).toAbsolutePath();
    }

    private void check() throws IOException, InterruptedException {
        List<Attempt> attempts = table(root).select(names);
        if (names.contains(BugTable.QUICK)) {
            requireOnlyQuick();
            checkExactCounts(attempts);
        } else {
            checkThresholds(attempts.stream().map(Attempt::row).distinct().toList());
        }
    }

    private void requireOnlyQuick() {
        for (String name : names) {
            if (!name.equals(BugTable.QUICK)) {
                throw new IllegalArgumentException("unexpected argument '" + name + "'; only quick has exact counts");
            }
        }
    }

    private void checkThresholds(List<BugRow> rows) throws IOException, InterruptedException {
        List<String> knownMisses = table(root).knownMisses();
        Map<RowVerdict, List<String>> namesByVerdict = new EnumMap<>(RowVerdict.class);
        System.out.println(Score.HEADING);
        for (BugRow row : rows) {
            boolean isKnownMiss = knownMisses.contains(row.name());
            boolean hasOneSeed = !isKnownMiss && table(root).requiredSeeds().containsKey(row.name());
            RowVerdict verdict = hasOneSeed ? RowVerdict.ONE_SEED : searchUntilDecided(row, isKnownMiss);
            namesByVerdict.computeIfAbsent(verdict, unused -> new ArrayList<>()).add(row.name());
            if (verdict == RowVerdict.KNOWN_MISS || hasOneSeed) {
                checkRequiredSeed(row);
            }
        }
        namesByVerdict.forEach((verdict, rowNames) -> {
            String line = verdict.heading + ": " + String.join(", ", rowNames);
            if (verdict.fails()) {
                problems.add(line);
            } else {
                System.out.println(line);
            }
        });
    }

    private void checkRequiredSeed(BugRow row) throws IOException, InterruptedException {
        Integer seed = table(root).requiredSeeds().get(row.name());
        if (seed == null) {
            return;
        }
        Attempt attempt = new Attempt(row, seed);
        Score score = measure(root, attempt);
        if (!score.isFound()) {
            problems.add(label(attempt) + "no longer found; fix the search, or name a seed that finds it in bugs.txt");
        }
    }

    private RowVerdict searchUntilDecided(BugRow row, boolean isKnownMiss) throws IOException, InterruptedException {
        List<Score.Result> results = new ArrayList<>();
        for (int seed : row.seeds()) {
            results.add(measure(root, new Attempt(row, seed)).counts().result());
            RowVerdict verdict = RowVerdict.of(row, isKnownMiss, results);
            if (verdict != RowVerdict.UNDECIDED) {
                return verdict;
            }
        }
        return RowVerdict.UNDECIDED;
    }

    private void checkExactCounts(List<Attempt> attempts) throws IOException, InterruptedException {
        Scores expected = Scores.read(quickScores());
        System.out.println(Score.HEADING);
        for (Attempt attempt : attempts) {
            Score.Counts counts = measure(root, attempt).counts();
            exactCountProblem(counts, expected.of(attempt).map(Score::counts))
                    .ifPresent(problem -> problems.add(label(attempt) + problem));
        }
    }

    /** Returns the reason why the counts of a quick row fail the check, if they do. */
    static Optional<String> exactCountProblem(Score.Counts counts, Optional<Score.Counts> recorded) {
        if (!counts.result().mayBeExpected()) {
            return Optional.of(counts + NEVER_EXPECTED);
        }
        if (recorded.equals(Optional.of(counts))) {
            return Optional.empty();
        }
        return Optional.of(counts + "; expected: " + recorded.map(Object::toString).orElse("nothing")
                + "; if the search was meant to change, run checks/scoreboard/run --renew");
    }

    private void renew() throws IOException, InterruptedException {
        requireOnlyQuick();
        System.out.println(Score.HEADING);
        for (Attempt attempt : table(root).select(List.of(BugTable.QUICK))) {
            Score score = measureWarm(root, attempt);
            if (score.counts().result().mayBeExpected()) {
                Scores.read(quickScores()).with(score).write(quickScores(), table(root));
            } else {
                problems.add(label(attempt) + score.counts() + NEVER_EXPECTED);
            }
        }
    }

    /** Saves each score immediately, so that an interrupted measurement is not lost. */
    private void completeBaseline(Path checkout) throws IOException, InterruptedException {
        Scores known = Scores.read(baseline());
        List<Attempt> attempts = table(checkout).select(names).stream().filter(one -> known.of(one).isEmpty()).toList();
        System.out.println(Score.HEADING);
        for (Attempt attempt : attempts) {
            Score score = measureWarm(checkout, attempt);
            if (score.counts().result() != Score.Result.WRONG) {
                Scores.read(baseline()).with(score).write(baseline(), table(checkout));
            }
        }
    }

    private void compareWith(Path other) throws IOException, InterruptedException {
        List<Attempt> theirs = table(other).select(names);
        List<Attempt> ours = table(root).select(names);
        Scores before = Scores.NONE;
        Scores after = Scores.NONE;
        System.out.println(Score.HEADING);
        for (int i = 0; i < ours.size(); i++) {
            before = before.with(measureWarm(other, theirs.get(i)));
            after = after.with(measureWarm(root, ours.get(i)));
        }
        compare(before, after);
    }

    private void compareWithBaseline() throws IOException, InterruptedException {
        Scores scores = Scores.NONE;
        System.out.println(Score.HEADING);
        for (Attempt attempt : table(root).select(names)) {
            scores = scores.with(measureWarm(root, attempt));
        }
        compare(Scores.read(baseline()), scores);
    }

    private void compare(Scores before, Scores after) throws IOException {
        ScoreComparison comparison = new ScoreComparison(table(root).select(names), before, after);
        comparison.lines().forEach(System.out::println);
        comparison.lost().forEach(name -> problems.add(name + " is no longer found; fix the search"));
    }

    /** Measures a search, excluding the time to rewrite its libraries, which only the first run incurs. */
    private Score measureWarm(Path checkout, Attempt attempt) throws IOException, InterruptedException {
        BugRow row = attempt.row();
        if (warm.add(List.of(checkout, row.command().directory(), row.command().libraries()))) {
            newSearch(checkout, "warm-up").run(
                    new BugRow(row.group(), row.name(), row.violations(), row.command().withExecutions(1)), 0, true);
        }
        return measure(checkout, attempt);
    }

    private Score measure(Path checkout, Attempt attempt) throws IOException, InterruptedException {
        String name = attempt.row().name() + "-" + attempt.seed();
        MeasuredSearch search = newSearch(checkout, name);
        Score score = search.run(attempt.row(), attempt.seed(), true);
        if (score.counts().executions() == 0) {
            // On a busy machine, an interrupted process may exit without reporting its counts.
            search = newSearch(checkout, name);
            score = search.run(attempt.row(), attempt.seed(), false);
        }
        System.out.println(score.line());
        Files.write(search.out().resolve("score.txt"), List.of(score.line()));
        if (score.counts().result() == Score.Result.WRONG) {
            problems.add(label(attempt) + "an unexpected violation or an error; see " + search.out());
        }
        return score;
    }

    private MeasuredSearch newSearch(Path checkout, String name) throws IOException {
        Path runs = Files.createDirectories(directory.resolve("target/runs"));
        return new MeasuredSearch(root, checkout, Files.createTempDirectory(runs, name + "-"));
    }

    private static String label(Attempt attempt) {
        return attempt.row().name() + ", seed " + attempt.seed() + ": ";
    }

    private BugTable table(Path checkout) throws IOException {
        // Older checkouts have the Kafka module elsewhere.
        Path kafka = Stream.of("kafka", "services/kafka").map(checkout::resolve)
                .filter(module -> Files.exists(module.resolve("pom.xml"))).findFirst()
                .orElse(checkout.resolve("extensions/services/kafka"));
        return BugTable.parse(Files.readString(directory.resolve("bugs.txt")),
                kafka.resolve("target/heddle-kafka.jar").toString());
    }

    private Path quickScores() {
        return directory.resolve("quick.txt");
    }

    private Path baseline() {
        return directory.resolve("baseline.txt");
    }
}
