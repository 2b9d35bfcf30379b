package dev.heddle.report.page;

import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.run.trace.NodeChange;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.report.Clipping;
import dev.heddle.report.DiagramStep;
import dev.heddle.report.JsonEvents;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Explanation.Line;
import dev.heddle.report.explanation.FirstDifference;
import dev.heddle.report.explanation.ShortForms;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of an execution that fits on a page: the explanation, then its sources, then the most important steps. Steps
 * and messages keep their numbers.
 */
final class PageData {
    private static final int MAX_STEPS = 5_000;

    /** The reasons to include a step, strongest first. */
    private enum Priority {
        EXPLAINED, CHANGES_STATE, DESCRIBED, ROUTINE
    }

    /** @param distance the number of steps to the nearest explained one */
    private record RankedStep(DiagramStep step, Priority priority, int distance) {}

    private final RecordedExecution execution;
    private final SpaceTime diagram;
    private final Explanation explanation;
    private final Map<Integer, Line> lines = new HashMap<>();
    private final Map<Integer, Json> steps = new TreeMap<>();
    private final Map<Integer, Json> messages = new TreeMap<>();
    /** The name of each sender and receiver in the explanation. */
    private final Map<String, String> actors = new TreeMap<>();
    private int freeBytes;

    PageData(RecordedExecution execution, int maxBytes) {
        this.execution = execution;
        diagram = execution.diagram();
        explanation = execution.explanation();
        explanation.failing().forEach(line -> lines.put(line.step(), line));
        freeBytes = maxBytes;
    }

    /** Spends the budget, and returns the data for the page's script. */
    Json json() {
        Json json = new Json()
                .put("name", execution.name())
                .put("difference", explanation.difference() == null ? null : difference(explanation.difference()))
                .put("explanation", new Json()
                        .put("failing", explanation.told().stream().filter(this::reserve).toList())
                        .put("passing", explanation.passing().stream().filter(Line::told).filter(this::reserve)
                                .toList())
                        .put("ending", Stream.concat(opening(), explanation.ending().stream())
                                .map(Clipping::clip).filter(this::reserve).toList())
                        .put("columns", explanation.columns().filter(this::reserve))
                        .put("plot", explanation.plot().filter(this::reserve))
                        .put("operations", explanation.figures().operations().filter(this::reserve))
                        .put("log", new PageLog(explanation.figures().log()).json(freeBytes / 2).filter(this::reserve))
                        .put("decisive", explanation.conclusion().decisive()));
        reserve(JsonEvents.object(diagram, List.of(), List.of()));
        Json sources = new Json();
        execution.sources().forEach((file, text) -> sources.put(file, reserve(text) ? text : null));
        // Under load, only the first steps are recorded, and they all precede the faults.
        boolean hasSteps = Load.in(diagram.schedule().events()).isEmpty();
        if (hasSteps) {
            byImportance().limit(MAX_STEPS).forEachOrdered(this::addIfItFits);
        }
        return json.put("sources", sources)
                .put("actors", actors)
                .put("count", hasSteps ? diagram.steps().size() : 0)
                .put("scheduled", diagram.steps().stream().filter(step -> step.record().chosen()).count())
                .put("firstOmittedChange", diagram.steps().stream()
                        .filter(step -> !steps.containsKey(step.number()) && changesState(step.record()))
                        .map(DiagramStep::number).findFirst().orElse(null))
                .put("execution", JsonEvents.object(diagram, steps.values(), messages.values()));
    }

    /** Returns the opening without its indented timeline, which the plot shows. */
    private Stream<String> opening() {
        boolean isUnderLoad = Load.in(diagram.schedule().events()).isPresent();
        return explanation.opening().stream().filter(line -> !(isUnderLoad && line.startsWith(" ")));
    }

    /** Takes a value's size from the budget, unless it needs over half of what is left. Returns true if it did. */
    private boolean reserve(Object value) {
        int bytes = JsonMapper.DEFAULT.write(value).length();
        if (bytes > freeBytes / 2) {
            return false;
        }
        freeBytes -= bytes;
        return true;
    }

    private Stream<DiagramStep> byImportance() {
        int[] explained = IntStream.concat(explanation.told().stream().mapToInt(Line::step),
                IntStream.of(diagram.stuckSince(), diagram.steps().size())).filter(number -> number > 0).toArray();
        return diagram.steps().stream().map(step -> {
            int distance = Integer.MAX_VALUE;
            for (int number : explained) {
                distance = Math.min(distance, Math.abs(number - step.number()));
            }
            return new RankedStep(step, distance == 0 ? Priority.EXPLAINED : priority(step), distance);
        }).sorted(Comparator.comparing(RankedStep::priority).thenComparingInt(RankedStep::distance))
                .map(RankedStep::step);
    }

    private Priority priority(DiagramStep step) {
        if (changesState(step.record())) {
            return Priority.CHANGES_STATE;
        }
        return lines.containsKey(step.number()) || !diagram.isQuiet(step) || !step.record().output().log().isEmpty()
                ? Priority.DESCRIBED
                : Priority.ROUTINE;
    }

    /** Returns true if a step changes a node, or is a scheduled step outside of the nodes, such as a partition. */
    private static boolean changesState(StepRecord step) {
        NodeChange node = step.node();
        return node == null
                ? step.chosen()
                : node.before() == null || node.before().up() != node.after().up() || !node.fields().isEmpty();
    }

    /** Adds a step with the messages that it handles and sends. */
    private void addIfItFits(DiagramStep step) {
        Json json = JsonEvents.step(step, diagram).putIfPresent("line", lines.get(step.number()));
        Map<Integer, Json> newMessages = new TreeMap<>();
        IntStream.concat(IntStream.of(step.message()), diagram.sent(step))
                .filter(id -> id >= 0 && !messages.containsKey(id))
                .forEach(id -> newMessages.put(id, JsonEvents.message(id, diagram)));
        Map<String, String> newActors = new TreeMap<>();
        newMessages.keySet().stream().map(id -> SpaceTime.envelope(diagram.messages().get(id).delivery()))
                .flatMap(envelope -> Stream.of(envelope.from(), envelope.to()))
                .filter(actor -> !actors.containsKey(actor))
                .forEach(actor -> newActors.computeIfAbsent(actor, ShortForms::name));
        if (reserve(List.of(json, newMessages.values(), newActors))) {
            steps.put(step.number(), json);
            messages.putAll(newMessages);
            actors.putAll(newActors);
        }
    }

    private Json difference(FirstDifference first) {
        Json json = new Json()
                .put("step", first.event())
                .put("defect", first.defect())
                .put("with", first.with())
                .put("without", first.without())
                .put("right", first.right().entrySet().stream().map(field -> new Json()
                        .put("field", field.getKey()).put("value", Clipping.clip(field.getValue()))).toList());
        return reserve(json) ? json : null;
    }
}
