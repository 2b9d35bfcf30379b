package dev.heddle.cli.report;

import dev.heddle.harness.coverage.Coverage;
import dev.heddle.harness.coverage.Gaps;
import dev.heddle.harness.coverage.Growth;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.Section;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The coverage of a campaign, as JSON and as text.
 *
 * @param executions the number of executions
 * @param faults the kinds of fault that were possible
 */
public record CoverageReport(Coverage coverage, long executions, Collection<FaultKind> faults) {
    private static final int MAX_GAPS = 20;

    Json json() {
        return new Json()
                .put("messages", coverage.messages())
                .put("timers", coverage.timers())
                .put("transitions", coverage.transitions())
                .put("events", coverage.events())
                .put("growth", decades())
                .put("never", gaps());
    }

    List<String> lines() {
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

    List<String> gaps() {
        return Gaps.in(coverage, events());
    }

    /** Returns the schedule keywords of the enabled faults. */
    List<String> events() {
        return faults.stream().flatMap(kind -> kind.verbs().stream()).map(Verb::word).distinct().toList();
    }

    /** Returns the sections for the campaign's page. */
    List<Section> sections() {
        return executions == 0 ? List.of() : new CoverageSections(this).all(decades());
    }
}
