package dev.heddle.report.page;

import dev.heddle.minimizer.explanation.FirstDifference;
import dev.heddle.minimizer.explanation.Odds;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.export.JsonEvents;
import dev.heddle.report.json.Json;
import java.util.List;
import java.util.Map;

/**
 * One execution on a report page.
 *
 * @param name its display name, such as {@code minimized}
 * @param difference the first step that differs from the same execution without the bug, or null if unknown
 * @param account the lines of the explanation
 * @param odds the results of reruns, or null
 */
public record RecordedExecution(
        String name, SpaceTime diagram, FirstDifference difference, List<String> account, Odds odds) {
    public RecordedExecution {
        account = List.copyOf(account);
    }

    public RecordedExecution(String name, SpaceTime diagram, FirstDifference difference, List<String> account) {
        this(name, diagram, difference, account, null);
    }

    Json json() {
        return new Json()
                .put("name", name)
                .put("difference", difference == null ? null : json(difference))
                .put("account", account)
                .put("odds", odds == null ? null
                        : new Json().put("reruns", odds.reruns()).put("moments", odds.moments())
                                .put("lines", odds.lines()))
                .put("execution", JsonEvents.object(diagram));
    }

    private static Json json(FirstDifference first) {
        return new Json()
                .put("step", first.event())
                .put("defect", first.defect())
                .put("absent", first.absent())
                .put("with", first.with())
                .put("without", first.without())
                .put("right", first.right().entrySet().stream().map(RecordedExecution::field).toList());
    }

    private static Object field(Map.Entry<String, String> field) {
        return new Json().put("field", field.getKey()).put("value", field.getValue());
    }
}
