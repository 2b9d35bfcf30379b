package dev.heddle.report.page;

import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.LoadPlot;
import java.util.List;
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
        Stream<String> ofSteps = Stream.concat(explanation.told().stream(), explanation.passing().stream())
                .map(Explanation.Line::location);
        Stream.concat(ofSteps, explanation.plot().map(LoadPlot::location).stream())
                .map(location -> location.split(":")[0])
                .filter(file -> !file.isEmpty()).forEach(file -> sources.computeIfAbsent(file, source));
        return new RecordedExecution(name, diagram, explanation, sources);
    }
}
