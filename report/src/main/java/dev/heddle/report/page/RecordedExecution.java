package dev.heddle.report.page;

import dev.heddle.minimizer.explanation.FirstDifference;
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
 */
public record RecordedExecution(String name, SpaceTime diagram, FirstDifference difference, List<String> account) {
    public RecordedExecution {
        account = List.copyOf(account);
    }

    Json json() {
        return new Json()
                .put("name", name)
                .put("difference", difference == null ? null : json(difference))
                .put("account", account)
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
