package dev.heddle.report.page;

import dev.heddle.report.JsonEvents;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.FirstDifference;
import dev.heddle.report.explanation.ShortForms;
import dev.heddle.report.json.Json;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One execution on a report page.
 *
 * @param name its display name, such as {@code minimized}
 * @param sources the lines of each source file mentioned in the explanation, if the file was found
 */
public record RecordedExecution(
        String name, SpaceTime diagram, Explanation explanation, SortedMap<String, List<String>> sources) {
    /** @param source returns the lines of a file such as {@code Cart.java}, or none */
    public static RecordedExecution of(
            String name, SpaceTime diagram, Explanation explanation, Function<String, List<String>> source) {
        SortedMap<String, List<String>> sources = new TreeMap<>();
        Stream.concat(explanation.failing().stream(), explanation.passing().stream())
                .map(line -> line.location().split(":")[0])
                .filter(file -> !file.isEmpty()).forEach(file -> sources.computeIfAbsent(file, source));
        return new RecordedExecution(name, diagram, explanation, sources);
    }

    Json json() {
        return new Json()
                .put("name", name)
                .put("difference", explanation.difference() == null ? null : json(explanation.difference()))
                .put("explanation",
                        new Json().put("failing", explanation.failing()).put("passing", explanation.passing())
                                .put("ending", explanation.ending()))
                .put("sources", sources)
                .put("actors", actors())
                .put("execution", JsonEvents.object(diagram));
    }

    /** Maps each sender and receiver to its name in the explanation. */
    private Map<String, String> actors() {
        Map<String, String> names = new TreeMap<>();
        diagram.messages().stream().map(message -> SpaceTime.envelope(message.delivery()))
                .flatMap(envelope -> Stream.of(envelope.from(), envelope.to()))
                .forEach(actor -> names.computeIfAbsent(actor, ShortForms::name));
        return names;
    }

    private static Json json(FirstDifference first) {
        return new Json()
                .put("step", first.event())
                .put("defect", first.defect())
                .put("with", first.with())
                .put("without", first.without())
                .put("right", first.right().entrySet().stream().map(RecordedExecution::field).toList());
    }

    private static Object field(Map.Entry<String, String> field) {
        return new Json().put("field", field.getKey()).put("value", field.getValue());
    }
}
