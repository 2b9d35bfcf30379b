package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.fault.Boot;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.log.LogLine;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.NodeChange.FieldChange;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Explains an execution that ended in a violation: each event in words, then where it went wrong.
 *
 * <p>It leaves out the steps that the {@link Outline} calls minor, but keeps the numbers that steps have in the trace.
 *
 * <p>For a seeded bug, it names the first step that differs from a run without the bug. Otherwise it lists the nodes'
 * final state, with the step that last changed each field.
 */
public final class Explanation {
    /** The number of leading and trailing steps of a fair end to show. */
    private static final int FAIR_END_HEAD = 30;
    private static final int FAIR_END_TAIL = 10;
    /** The largest number of lines in which an execution in simulated time is explained step by step. */
    private static final int MAX_STEPWISE_LINES = 40;
    private static final int MAX_LINE_LENGTH = 400;

    private final List<StepRecord> steps;
    private final List<String> nodes;
    private final Outcome.Violated end;
    private final Outline outline;
    /** The indexes of the steps that are not minor. */
    private final int[] shown;
    private final StepWords words;
    /** The lines that replace the steps, or null. */
    private List<String> incident;

    public Explanation(ExecutionRecord execution, Outcome.Violated end) {
        steps = execution.steps();
        nodes = end.violation().nodes().isEmpty() ? execution.nodes() : end.violation().nodes();
        this.end = end;
        outline = new Outline(execution);
        shown = shown(execution, outline);
        words = new StepWords(steps, outline::isInternal);
    }

    private static int[] shown(ExecutionRecord execution, Outline outline) {
        return IntStream.range(0, execution.steps().size()).filter(step -> !outline.isMinor(step)).toArray();
    }

    /**
     * Replaces the steps by the story of an {@link Incident} if the execution is long and in simulated time.
     *
     * @param target returns a target on which the schedule can be replayed; not called for a short execution
     * @param invariants the ids of the invariants to check
     */
    public Explanation shortened(Schedule schedule, Supplier<Target> target, Collection<String> invariants) {
        if (schedule.header().timing().simulated() && story().size() > MAX_STEPWISE_LINES) {
            Target own = target.get();
            List<Invariant> checked = own.invariants(invariants);
            Invariant violated = checked.stream().filter(one -> one.id().equals(end.violation().invariant()))
                    .findFirst().orElseThrow();
            try (Replayer replayer = new Replayer(own, checked, schedule.header())) {
                incident = Incident.story(replayer, schedule, end.violation(), violated);
            }
        }
        return this;
    }

    /** Returns true if the explanation is the story of an {@link Incident}. */
    public boolean isShortened() {
        return incident != null;
    }

    /** Returns the explanation. If it has all steps, it ends with the nodes' final state. */
    public List<String> lines() {
        List<String> lines = story();
        addState(lines);
        return clipped(lines);
    }

    private static List<String> clipped(List<String> lines) {
        return lines.stream().map(line -> Excerpt.of(line, MAX_LINE_LENGTH)).toList();
    }

    private void addState(List<String> lines) {
        List<String> stateful = nodes.stream().filter(node -> !since(node).isEmpty()).toList();
        if (stateful.isEmpty() || isShortened()) {
            return;
        }
        lines.add("");
        lines.add(end.liveness()
                ? "The property was not satisfied in time. State at the end (step of last change):"
                : "State at the end (step of last change):");
        for (String node : stateful) {
            lines.add("- " + node + ": " + String.join(", ", since(node)));
        }
    }

    /**
     * Returns the explanation, compared with an execution without the bug.
     *
     * @param right the same schedule without the bug
     * @param bug the name of the bug
     */
    public List<String> linesAgainst(ExecutionRecord right, String bug) {
        FirstDifference first = firstDifference(right, bug).orElse(null);
        if (first == null) {
            return lines();
        }
        List<String> lines = story();
        lines.add("");
        lines.add("It first goes wrong at step " + first.event() + ": " + first.happening() + ".");
        if (first.absent()) {
            lines.add("- Without " + bug + " this does not happen at all.");
        } else {
            lines.add("- With " + bug + ": " + first.with());
            lines.add("- Without it: " + first.without());
        }
        if (end.liveness()) {
            addState(lines);
        }
        return clipped(lines);
    }

    /**
     * Returns the first step that differs from an execution without the bug, if any does.
     *
     * @param right the same schedule without the bug
     * @param bug the name of the bug
     */
    public Optional<FirstDifference> firstDifference(ExecutionRecord right, String bug) {
        List<StepRecord> others = IntStream.of(shown(right, new Outline(right))).mapToObj(right.steps()::get).toList();
        Set<String> ignored = fieldsThatDifferFromTheStart(right.steps());
        int same = 0;
        while (same < shown.length && same < others.size()
                && same(steps.get(shown[same]), others.get(same), ignored)) {
            same++;
        }
        // The numbers of steps mean nothing to a reader who is not shown the steps. And two programs that start
        // differently differ everywhere, so their first difference says nothing about the bug.
        if (same == shown.length || isShortened() || outline.isQuiet(shown[same]) || isBoot(shown[same])) {
            return Optional.empty();
        }
        StepRecord wrong = steps.get(shown[same]);
        int number = shown[same] + 1;
        StepRecord other = same == others.size() ? null : others.get(same);
        String happening = happening(wrong.event());
        if (other == null || !other.event().equals(wrong.event())) {
            return Optional.of(new FirstDifference(number, happening, bug, true, words.effects(wrong), "", Map.of()));
        }
        // If only the contents of messages differ, they are shown whole.
        boolean inKinds = !words.effects(wrong).equals(words.effects(other));
        UnaryOperator<String> shown = inKinds ? EventShape::kind : UnaryOperator.identity();
        return Optional.of(new FirstDifference(
                number, happening, bug, false, words.effects(wrong, shown), words.effects(other, shown),
                state(other)))
                .filter(first -> !first.with().equals(first.without()));
    }

    private static boolean same(StepRecord step, StepRecord other, Set<String> ignored) {
        return step.event().equals(other.event())
                && Objects.equals(step.nodeName(), other.nodeName())
                && step.output().sent().equals(other.output().sent())
                && step.output().answers().equals(other.output().answers())
                && state(step, ignored).equals(state(other, ignored));
    }

    private static Map<String, String> state(StepRecord step) {
        return step.node() == null ? Map.of() : step.node().after().visibleFields();
    }

    private static Map<String, String> state(StepRecord step, Set<String> ignored) {
        Map<String, String> state = new HashMap<>(state(step));
        state.keySet().removeAll(ignored);
        return state;
    }

    /** Returns the fields that already differ at boot, which the comparison ignores. */
    private Set<String> fieldsThatDifferFromTheStart(List<StepRecord> others) {
        Set<String> fields = new HashSet<>();
        for (int i = 0; i < Math.min(steps.size(), others.size()); i++) {
            if (steps.get(i).event() instanceof Boot) {
                Map<String, String> other = state(others.get(i));
                state(steps.get(i)).forEach((field, value) -> {
                    if (!value.equals(other.get(field))) {
                        fields.add(field);
                    }
                });
            }
        }
        return fields;
    }

    private List<String> story() {
        List<String> lines = new ArrayList<>(isShortened() ? incident : List.of());
        if (isShortened()) {
            addStacks(lines);
            return lines;
        }
        int fairEnd = EventShape.fairEnd(IntStream.of(shown).mapToObj(step -> steps.get(step).event()).toList());
        int folded = fairEnd < 0 ? shown.length : fairEnd + 1 + FAIR_END_HEAD;
        int unfolded = shown.length - FAIR_END_TAIL;
        int i = 0;
        while (i < shown.length) {
            int from = i;
            if (i == folded && folded + 1 < unfolded) {
                i = unfolded;
                lines.add(range(from, i, "more step") + " that follow automatically.");
            } else if (outline.isQuiet(shown[i])) {
                i = endOfRun(i, outline::isQuiet);
                lines.add(range(from, i, "step") + " that change no state, until "
                        + Form.seconds(steps.get(shown[i] - 1).nanos()) + ".");
            } else if (isBoot(shown[i])) {
                i = endOfRun(i, this::isBoot);
                lines.add(boots(from, i));
            } else {
                lines.add(sentence(shown[i++]));
            }
        }
        lines.add(end.violation().invariant() + " is violated: " + end.violation().detail() + ".");
        addStacks(lines);
        if (IntStream.range(0, steps.size()).anyMatch(this::isLeftOut)) {
            lines.add("Arrivals in mailboxes and steps of the libraries' own actors are left out; the trace has them.");
        }
        return lines;
    }

    /** Returns the first position in {@link #shown}, from the given one on, whose step is not accepted. */
    private int endOfRun(int from, IntPredicate accepted) {
        int until = from;
        while (until < shown.length && accepted.test(shown[until])) {
            until++;
        }
        return until;
    }

    /** Returns the numbers and the count of the steps between two positions in {@link #shown}. */
    private String range(int from, int until, String noun) {
        return (shown[from] + 1) + "-" + shown[until] + ". " + Quantity.of(shown[until] - shown[from], noun);
    }

    private boolean isBoot(int step) {
        return steps.get(step).event() instanceof Boot;
    }

    private boolean isLeftOut(int step) {
        return outline.isMinor(step) && !(steps.get(step).event() instanceof Preempt);
    }

    private String boots(int from, int until) {
        String names = IntStream.range(from, until)
                .mapToObj(i -> ((Boot) steps.get(shown[i]).event()).node())
                .collect(Collectors.joining(", "));
        return until - from == 1
                ? (shown[from] + 1) + ". " + names + " starts."
                : (shown[from] + 1) + "-" + (shown[until - 1] + 1) + ". " + names + " start.";
    }

    private String sentence(int index) {
        StepRecord step = steps.get(index);
        String happening = (outline.isMeanwhile(index) ? "meanwhile, " : "") + happening(step.event());
        if (step.event() instanceof Run run && run.resumesAt() != null) {
            happening += ", where it stopped in step " + (outline.cause(index) + 1);
        }
        String effects = words.effects(step);
        if (step.output().suspended()) {
            effects = (effects.equals(StepWords.NOTHING) ? "" : effects + "; then ") + suspension(index);
        }
        // Say "nothing changes" only for deliveries; for commands and faults it is normal.
        boolean silent = effects.equals(StepWords.NOTHING) && !(step.event() instanceof Event.Delivery);
        return (index + 1) + ". " + time(step) + happening + (silent ? "" : ": " + effects) + ".";
    }

    private String suspension(int index) {
        if (outline.preemptedAt(index) == null) {
            return "waits";
        }
        int resumed = outline.resumedIn(index);
        return "is preempted at " + outline.preemptedAt(index) + (resumed < 0 ? "" : ", until step " + (resumed + 1));
    }

    /** Adds the stacks of the threads of a deadlock, which the last step has logged. */
    private void addStacks(List<String> lines) {
        List<LogLine> log = steps.isEmpty() ? List.of() : steps.get(steps.size() - 1).output().log();
        for (LogLine line : log) {
            if (line.level().equals(LogLine.STACK) && !line.text().isEmpty()) {
                lines.add("The stack of " + line.source() + ":");
                Stream.of(line.text().split(LogLine.CALLED_BY)).forEach(frame -> lines.add("- " + frame));
            }
        }
    }

    private static String time(StepRecord step) {
        return step.nanos() == Event.UNTIMED ? "" : "[" + Form.seconds(step.nanos()) + "] ";
    }

    private static String happening(Event event) {
        return event.words(UnaryOperator.identity());
    }

    /** Returns each field of a node at the end, with the event that gave the field its value. */
    private List<String> since(String node) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, Integer> events = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            if (node.equals(steps.get(i).nodeName())) {
                for (FieldChange change : steps.get(i).node().fields()) {
                    if (change.after() == null) {
                        values.remove(change.field());
                    } else {
                        values.put(change.field(), change.after());
                        events.put(change.field(), i + 1);
                    }
                }
            }
        }
        List<String> since = new ArrayList<>();
        values.forEach((field, value) -> since.add(field + " " + Excerpt.ofValue(value)
                + " (" + events.get(field) + ")"));
        return since;
    }
}
