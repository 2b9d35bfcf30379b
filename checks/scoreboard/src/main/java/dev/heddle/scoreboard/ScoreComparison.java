package dev.heddle.scoreboard;

import dev.heddle.scoreboard.BugTable.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** A comparison of two versions of Heddle on the bug searches that both have run. */
final class ScoreComparison {
    private static final String ROW = "%-24s %17s %17s %19s %13s %6s";

    private final List<Pair> pairs = new ArrayList<>();

    private record Pair(BugRow row, Score before, Score after) {}

    ScoreComparison(List<Attempt> attempts, Scores before, Scores after) {
        for (Attempt attempt : attempts) {
            if (attempt.row().group() != BugRow.Group.CORRECT) {
                before.of(attempt).flatMap(old -> after.of(attempt).map(now -> new Pair(attempt.row(), old, now)))
                        .ifPresent(pairs::add);
            }
        }
    }

    /** Returns the bugs that most seeds found before, and that no seed finds now. */
    List<String> lost() {
        return rows().stream().filter(row -> {
            List<Pair> own = matching(pair -> pair.row().equals(row));
            return 2 * found(own, true) > row.seeds().size() && found(own, false) == 0;
        }).map(BugRow::name).toList();
    }

    /** Returns a table with a line for each bug and each group. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Geometric means, before > after. A miss counts as its whole budget.");
        lines.add(String.format(ROW, "", "failing seeds", "executions", "steps", "CPU seconds", "ratio"));
        rows().forEach(row -> lines.add(line(row.name(), matching(pair -> pair.row().equals(row)))));
        pairs.stream().map(pair -> pair.row().group()).distinct().sorted()
                .forEach(group -> lines.add(line("all " + group.id, matching(pair -> pair.row().group() == group))));
        lines.add("lost bugs: " + (lost().isEmpty() ? "none" : String.join(", ", lost())));
        return lines;
    }

    private List<BugRow> rows() {
        return pairs.stream().map(Pair::row).distinct().toList();
    }

    private List<Pair> matching(Predicate<Pair> condition) {
        return pairs.stream().filter(condition).toList();
    }

    private static long found(List<Pair> pairs, boolean before) {
        return pairs.stream().map(before ? Pair::before : Pair::after).filter(Score::isFound).count();
    }

    private static String line(String name, List<Pair> pairs) {
        List<Pair> withSteps = pairs.stream()
                .filter(pair -> pair.before().counts().steps() > 0 && pair.after().counts().steps() > 0).toList();
        double ratio = mean(pairs, pair -> pair.after().cpuSeconds() / pair.before().cpuSeconds());
        return String.format(ROW, name,
                found(pairs, true) + " > " + found(pairs, false) + " of " + pairs.size(),
                means("%.1f > %.1f", pairs, score -> score.counts().executions()),
                withSteps.isEmpty() ? "-" : means("%.0f > %.0f", withSteps, score -> score.counts().steps()),
                means("%.1f > %.1f", pairs, Score::cpuSeconds), String.format(Locale.ROOT, "%.2f", ratio));
    }

    private static String means(String format, List<Pair> pairs, ToDoubleFunction<Score> figure) {
        return String.format(Locale.ROOT, format, mean(pairs, pair -> figure.applyAsDouble(pair.before())),
                mean(pairs, pair -> figure.applyAsDouble(pair.after())));
    }

    private static double mean(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
        return Math.exp(pairs.stream().mapToDouble(figure).map(Math::log).average().orElseThrow());
    }
}
