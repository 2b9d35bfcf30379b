package dev.heddle.runner.overview;

import dev.heddle.harness.coverage.Coverage;
import dev.heddle.harness.coverage.Gaps;
import dev.heddle.harness.coverage.Growth;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.GrowthChart;
import dev.heddle.report.page.GrowthChart.Curve;
import dev.heddle.report.page.Section;
import dev.heddle.runner.FuzzResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * The coverage of a campaign, as JSON, as text and as sections of its page.
 *
 * @param executions the number of executions
 * @param faults the kinds of fault that were possible
 */
public record CoverageReport(Coverage coverage, long executions, Collection<FaultKind> faults) {
    private static final int MAX_GAPS = 20;
    private static final int POINTS = 120;

    /** Returns the coverage of a search, which must have counted it. */
    public static CoverageReport of(FuzzResult result) {
        Tally tally = result.campaign().tally();
        return new CoverageReport(tally.coverage(), tally.executions(), result.options().settings().faults());
    }

    public Json json() {
        return new Json()
                .put("messages", coverage.messages())
                .put("timers", coverage.timers())
                .put("transitions", coverage.transitions())
                .put("events", coverage.events())
                .put("growth", decades())
                .put("never", gaps());
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("coverage: " + String.join(", ",
                Quantity.of(coverage.messages().size(), "kind") + " of message",
                Quantity.of(coverage.timers().size()) + " of timer",
                Quantity.of(coverage.transitions().size(), "change") + " of mode"));
        List<String> gaps = gaps();
        gaps.stream().limit(MAX_GAPS).forEach(gap -> lines.add("  " + gap));
        if (gaps.size() > MAX_GAPS) {
            lines.add("  and " + (gaps.size() - MAX_GAPS) + " more: see 'never' in summary.json");
        }
        return lines;
    }

    /** Returns the coverage after 1, 10, 100, … executions, and after all. */
    private List<Growth.Point> decades() {
        Growth growth = coverage.growth();
        List<Growth.Point> points = new ArrayList<>();
        for (long decade = 1; decade < executions && decade > 0; decade *= 10) {
            points.add(growth.at(decade));
        }
        points.add(growth.at(executions));
        return points;
    }

    private List<String> gaps() {
        return Gaps.in(coverage, events());
    }

    /** Returns the schedule keywords of the enabled faults. */
    private List<String> events() {
        return Faults.ALL.stream().filter(faults::contains).flatMap(kind -> kind.verbs().stream())
                .map(Verb::word).distinct().toList();
    }

    /** Returns the sections for the campaign's page. */
    List<Section> sections() {
        if (executions == 0) {
            return List.of();
        }
        List<Section> sections = new ArrayList<>();
        sections.add(chart());
        sections.add(new Section.Table("Coverage by number of executions",
                List.of("executions", "kinds of message", "pairs of kind and mode", "changes of mode"),
                decades().stream().map(CoverageReport::row).toList()));
        sections.add(byMode("Messages by mode of the receiving node", coverage.messages(), coverage.modes()));
        sections.add(byMode("Timers and tasks by mode of their node", coverage.timers(), coverage.modes()));
        sections.add(transitions());
        sections.add(eventCounts());
        List<String> gaps = gaps();
        sections.add(new Section.Lines(Quantity.of(gaps.size(), "thing") + " never happened", gaps));
        return sections;
    }

    private GrowthChart chart() {
        Growth growth = coverage.growth();
        List<Growth.Point> points = places().mapToObj(growth::at).toList();
        return new GrowthChart("Coverage growth", executions, List.of(
                curve("kinds of message", points, Growth.Point::messages),
                curve("kind of message or timer, with mode of node", points, Growth.Point::combinations),
                curve("changes of mode", points, Growth.Point::transitions)));
    }

    /** Returns the chart's x values: execution counts, evenly spaced on a logarithmic scale. */
    private LongStream places() {
        double decades = StrictMath.log10(executions);
        return LongStream.rangeClosed(0, POINTS)
                .map(i -> i == POINTS ? executions : (long) StrictMath.pow(10, decades * i / POINTS))
                .distinct();
    }

    private static Curve curve(String name, List<Growth.Point> points, ToLongFunction<Growth.Point> count) {
        return new Curve(name, points.stream()
                .map(point -> new GrowthChart.Point(point.executions(), count.applyAsLong(point)))
                .toList());
    }

    private static List<String> row(Growth.Point point) {
        return LongStream.of(point.executions(), point.messages(), point.combinations(), point.transitions())
                .mapToObj(Quantity::of)
                .toList();
    }

    /** Returns a table of kinds by modes. The column of nodes without a mode is left out if it is empty. */
    private static Section byMode(String title, SortedMap<String, SortedMap<String, Long>> counts, Set<String> modes) {
        boolean without = counts.values().stream().anyMatch(own -> own.containsKey(Coverage.NO_MODE));
        List<String> columns = new ArrayList<>(List.of("kind"));
        columns.addAll(modes);
        columns.addAll(without ? List.of("no mode") : List.of());
        List<List<String>> rows = new ArrayList<>();
        counts.forEach((kind, own) -> {
            List<String> row = new ArrayList<>(List.of(kind));
            modes.forEach(mode -> row.add(own.containsKey(mode) ? Quantity.of(own.get(mode)) : ""));
            row.addAll(without ? List.of(Quantity.of(own.getOrDefault(Coverage.NO_MODE, 0L))) : List.of());
            rows.add(row);
        });
        return new Section.Table(title, columns, rows);
    }

    private Section transitions() {
        SortedMap<String, SortedMap<String, Long>> counts = coverage.transitions();
        List<String> columns = new ArrayList<>(List.of("from"));
        coverage.modes().forEach(mode -> columns.add("to " + mode));
        List<List<String>> rows = new ArrayList<>();
        for (String from : coverage.modes()) {
            List<String> row = new ArrayList<>(List.of(from));
            for (String to : coverage.modes()) {
                SortedMap<String, Long> causes = counts.get(from + " -> " + to);
                long count = causes == null ? 0 : causes.values().stream().mapToLong(Long::longValue).sum();
                row.add(from.equals(to) ? "\u2013" : count == 0 ? "" : Quantity.of(count));
            }
            rows.add(row);
        }
        return new Section.Table("Changes of mode", columns, rows);
    }

    private Section eventCounts() {
        Map<String, String> counts = new TreeMap<>();
        events().forEach(event -> counts.put(event, ""));
        coverage.events().forEach((event, count) -> counts.put(event, Quantity.of(count)));
        return new Section.Table("Boots, commands and faults", List.of("event", "times"),
                counts.entrySet().stream().map(e -> List.of(e.getKey(), e.getValue())).toList());
    }
}
