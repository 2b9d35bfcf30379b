package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.fault.Boot;
import dev.heddle.harness.fault.End;
import dev.heddle.harness.fault.Recover;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.log.LogLine;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.NodeChange;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The story of a long execution in at most fifteen lines: the interventions, what they changed, and the violation.
 *
 * <p>The lines are chosen from the changes and steps that may have caused the violation. A change counts if it is
 * missing from the same execution without its faults, if it is the last change of something that the property read, or
 * if it adds an element that the violation names. A step counts if the actor that failed took it, if it set a timer
 * that led to the exception, or if its message from another node led to the violation. If there are too many lines,
 * rare changes are preferred to frequent ones.
 */
final class Incident {

    private static final int MAX_LINES = 15;
    private static final int MAX_INTERVENTIONS = 8;
    private static final int MAX_STEPS_OF_CULPRIT = 5;
    private static final int MAX_LOG_LENGTH = 200;
    private static final int MAX_MESSAGES = 2;
    private static final int MAX_INTERVENTIONS_IN_LINE = 4;
    /** All changes of a value that the property reads are told if there are at most this many. */
    private static final int FEW_CHANGES = 3;
    /** Matches the package and the outer classes in the name of a class. */
    private static final Pattern QUALIFIER = Pattern.compile("\\b([a-z]\\w*\\.){2,}(\\w+\\$)*(?=[A-Z]\\w*[\\[({])");
    /** Matches the address of a process. The group is its host. */
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.])[\\w.]+://[\\w-]+@([\\w.-]+):\\d+");
    /** A timer that fires more often than this is periodic. */
    private static final int PERIODIC = 5;

    /** The reasons to include a fact, the strongest first. */
    private enum Reason {
        INTERVENTION, EXCEPTION, LAST_CHANGE, CULPRIT, EARLIER_CHANGE, EFFECT, ANSWER, WARNING
    }

    /** @param rivals the number of changes of the same field; a fact with fewer is preferred */
    private record Fact(int step, String text, Reason reason, long rivals) {}

    private final ExecutionRecord execution;
    private final List<StepRecord> steps;
    private final Violation violation;
    private final List<Fact> facts = new ArrayList<>();

    private Incident(ChangeRecorder actual, ChangeRecorder reference, Violation violation) {
        execution = actual.record();
        steps = execution.steps();
        this.violation = violation;
        addInterventions();
        List<Change> changes = actual.changes();
        int last = steps.size() - 1;
        if (steps.get(last).output().uncaught() != null) {
            addCausesOfException(new Outline(execution));
        } else if (changes.stream().anyMatch(change -> change.step() == last)) {
            addLastMessages(new Outline(execution));
        }
        addChanges(changes, reference.changes());
        addOutput(reference.record());
    }

    /**
     * Replays a schedule in simulated time, with and without its faults, and returns its story. Each line but the last
     * begins with the number of its step in the trace.
     *
     * @param replayer checks the invariants, of which {@code violated} is one
     */
    public static List<String> story(Replayer replayer, Schedule schedule, Violation violation, Invariant violated) {
        ChangeRecorder actual = new ChangeRecorder(violated.newMonitor());
        replayer.lenient(schedule, actual);
        ChangeRecorder reference = new ChangeRecorder(violated.newMonitor());
        replayer.lenient(withoutCause(schedule), reference);
        return new Incident(actual, reference, violation).lines();
    }

    /** Returns a schedule without its faults or, if it has none, without its last command. */
    private static Schedule withoutCause(Schedule schedule) {
        List<Event> events = new ArrayList<>(schedule.events());
        if (!events.removeIf(event -> !event.faultFree() && !event.last()) && events.size() > 1) {
            events.remove(events.size() - 2);
        }
        return new Schedule(schedule.header(), events);
    }

    /** Adds the interventions, those of one moment in one line. If there are many, prefers late ones and faults. */
    private void addInterventions() {
        List<List<Integer>> moments = new ArrayList<>();
        IntStream.range(0, steps.size()).filter(this::isIntervention).forEach(step -> {
            List<Integer> moment = moments.isEmpty() ? List.of() : moments.get(moments.size() - 1);
            if (moment.contains(step - 1) && moment.size() < MAX_INTERVENTIONS_IN_LINE
                    && steps.get(step).nanos() == steps.get(step - 1).nanos()) {
                moment.add(step);
            } else {
                moments.add(new ArrayList<>(List.of(step)));
            }
        });
        moments.sort(Comparator.comparing(
                moment -> moment.stream().anyMatch(step -> !steps.get(step).event().faultFree())));
        int skipped = moments.size() > MAX_INTERVENTIONS ? moments.size() - MAX_INTERVENTIONS + 1 : 0;
        List<Integer> early = moments.stream().limit(skipped).flatMap(List::stream).sorted().toList();
        if (!early.isEmpty()) {
            facts.add(new Fact(early.get(0), early.size() + " other commands and faults, until "
                    + time(early.get(early.size() - 1)), Reason.INTERVENTION, 0));
        }
        moments.stream().skip(skipped).forEach(moment -> facts.add(new Fact(moment.get(0),
                moment.stream().map(this::happening).collect(Collectors.joining("; ")), Reason.INTERVENTION, 0)));
    }

    private boolean isIntervention(int step) {
        Event event = steps.get(step).event();
        return steps.get(step).chosen() && !(event instanceof Boot || event instanceof End);
    }

    /** Adds one fact for all nodes that make the same change between two interventions. */
    private void addChanges(List<Change> changes, List<Change> reference) {
        Set<String> usual = reference.stream().map(Incident::signature).collect(Collectors.toSet());
        Map<List<String>, Change> last = new HashMap<>();
        changes.stream().filter(change -> change.node().isEmpty() || violation.nodes().contains(change.node()))
                .forEach(change -> last.put(List.of(change.node(), change.name()), change));
        int[] period = new int[steps.size()];
        Arrays.setAll(period, step -> (step == 0 ? 0 : period[step - 1]) + (isIntervention(step) ? 1 : 0));
        Map<List<Object>, List<Change>> groups = new LinkedHashMap<>();
        Map<String, Long> counts = changes.stream().collect(Collectors.groupingBy(Change::name, Collectors.counting()));
        Predicate<Change> decisive = change -> isNamedByViolation(change) || last.containsValue(change)
                && (change.node().isEmpty() || counts.get(change.name()) < MAX_LINES);
        Predicate<Change> rare = change -> change.node().isEmpty() && counts.get(change.name()) <= FEW_CHANGES;
        changes.stream().filter(decisive.or(rare).or(change -> !usual.contains(signature(change)))).forEach(
                change -> groups.computeIfAbsent(List.of(rare.test(change) ? -change.step() : period[change.step()],
                        change.name(), change.words()), key -> new ArrayList<>()).add(change));
        for (List<Change> group : groups.values()) {
            Change first = group.get(0);
            String nodes = group.stream().map(Change::node).distinct().sorted().collect(Collectors.joining(", "));
            Reason reason = group.stream().anyMatch(decisive) ? Reason.LAST_CHANGE
                    : rare.test(first) ? Reason.EARLIER_CHANGE
                            : Reason.EFFECT;
            facts.add(new Fact(first.step(), (nodes + " " + first.name()).strip() + ": " + first.words(), reason,
                    counts.get(first.name())));
        }
    }

    private boolean isNamedByViolation(Change change) {
        return violation.nodes().contains(change.node())
                && change.added().stream().anyMatch(element -> violation.detail().endsWith(" " + element));
    }

    private static String signature(Change change) {
        return change.node() + " " + change.name() + " " + change.words();
    }

    /**
     * Adds the steps that led to an exception: those of the failing actor, and those that set a timer which led to it.
     */
    private void addCausesOfException(Outline outline) {
        int last = steps.size() - 1;
        StepWords words = new StepWords(steps, delivery -> false);
        for (int step = last; outline.cause(step) >= 0 && !isPeriodic(step); step = outline.cause(step)) {
            if (EventShape.handover(steps.get(step).event()) instanceof Fire fire) {
                int cause = outline.cause(step);
                facts.add(new Fact(
                        cause, happening(cause) + ", and sets the timer " + fire.timer(), Reason.EXCEPTION, 0));
            }
        }
        String culprit = StepWords.actor(steps.get(last));
        IntStream.iterate(last, step -> step >= 0, step -> step - 1)
                .filter(step -> steps.get(step).event() instanceof Handover
                        && culprit.equals(StepWords.actor(steps.get(step))) && !isPeriodic(step))
                .limit(MAX_STEPS_OF_CULPRIT + 1)
                .filter(step -> facts.stream().noneMatch(fact -> fact.step == step && fact.reason == Reason.EXCEPTION))
                .forEach(step -> facts.add(new Fact(step, happening(step) + ": "
                        + (step == last ? "throws an exception" : words.effects(steps.get(step))), Reason.CULPRIT, 0)));
    }

    /** Adds the last messages between nodes in the chain of causes that ends with the last step. */
    private void addLastMessages(Outline outline) {
        int[] chain = IntStream.iterate(steps.size() - 1, step -> step >= 0,
                step -> EventShape.handover(steps.get(step).event()) instanceof Fire ? -1 : outline.cause(step))
                .toArray();
        Set<Event> told = new HashSet<>();
        for (int step : chain) {
            if (told.size() < MAX_MESSAGES && EventShape.handover(steps.get(step).event()) instanceof Deliver deliver
                    && isBetweenNodes(deliver.message()) && told.add(deliver)) {
                facts.add(new Fact(step, deliver.words(EventShape::kind), Reason.CULPRIT, 0));
            }
        }
    }

    private boolean isBetweenNodes(Event.Envelope message) {
        String from = Event.nodeOf(message.from());
        return execution.nodes().contains(from) && !from.equals(message.receivingNode());
    }

    private String happening(int step) {
        return steps.get(step).event().words(UnaryOperator.identity());
    }

    private boolean isPeriodic(int step) {
        return EventShape.handover(steps.get(step).event()) instanceof Fire fire && execution.messages().stream()
                .anyMatch(message -> message.delivery() instanceof Fire other && other.occurrence() > PERIODIC
                        && other.owner().equals(fire.owner()) && other.timer().equals(fire.timer()));
    }

    /** Adds the answers and restarts. Adds each error once, and each warning that the reference lacks. */
    private void addOutput(ExecutionRecord reference) {
        Set<String> told = reference.steps().stream().flatMap(Incident::warnings)
                .filter(line -> !line.level().equals("ERROR")).map(Incident::shape)
                .collect(Collectors.toCollection(HashSet::new));
        for (int i = 0; i < steps.size(); i++) {
            int step = i;
            NodeChange node = steps.get(step).node();
            if (node != null && node.before() != null && node.before().shown() && !node.after().shown()
                    && !isIntervention(step)) {
                facts.add(new Fact(step, node.node() + " has ended, and starts again", Reason.EFFECT, MAX_LINES));
            }
            if (steps.get(step).event() instanceof Recover && !isIntervention(step)) {
                facts.add(new Fact(step, happening(step), Reason.EARLIER_CHANGE, 0));
            }
            steps.get(step).output().answers().forEach(answer -> facts.add(new Fact(step,
                    Event.nodeOf(answer.from()) + " answers " + answer.client() + ": " + answer.text(),
                    Reason.ANSWER, 0)));
            warnings(steps.get(step)).filter(line -> told.add(shape(line))).forEach(line -> facts
                    .add(new Fact(step, line.source() + " logs: " + firstSentence(line), Reason.WARNING, 0)));
        }
    }

    private static Stream<LogLine> warnings(StepRecord step) {
        return step.output().log().stream().filter(line -> line.level().matches("WARN|ERROR"));
    }

    private static String shape(LogLine line) {
        return line.text().replaceAll("\\[[^\\]]*\\]|[0-9]", "");
    }

    /** Returns the beginning of a log line, with the names of nodes instead of their addresses. */
    private String firstSentence(LogLine line) {
        String text = ADDRESS.matcher(line.text()).replaceAll(address -> execution.nodes().contains(address.group(1))
                ? "$1" : "$0");
        return Excerpt.of(text.split("(?<=.{40})\\. |\\.$", 2)[0], MAX_LOG_LENGTH);
    }

    private List<String> lines() {
        Comparator<Fact> importance = Comparator.comparing(Fact::reason).thenComparingLong(Fact::rivals)
                .thenComparingInt(fact -> fact.reason == Reason.EFFECT ? effectsBefore(fact.step) : -fact.step);
        Stream<String> told = facts.stream().sorted(importance).limit(MAX_LINES - 1)
                .sorted(Comparator.comparingInt(Fact::step).thenComparingInt(facts::indexOf))
                .map(fact -> (fact.step + 1) + ". [" + time(fact.step) + "] " + fact.text + ".");
        return Stream.concat(told, Stream.of(violation.invariant() + " is violated: " + violation.detail() + "."))
                .map(line -> QUALIFIER.matcher(line).replaceAll("")).toList();
    }

    /**
     * Returns the number of effects between the last intervention and a step. Earlier effects are preferred, because
     * they explain the later ones.
     */
    private int effectsBefore(int step) {
        int intervention = IntStream.rangeClosed(0, step).filter(this::isIntervention).max().orElse(0);
        return (int) facts.stream()
                .filter(fact -> fact.reason == Reason.EFFECT && fact.step > intervention && fact.step < step).count();
    }

    /** Returns the time of a step, in tenths of a second unless the whole execution is short. */
    private String time(int step) {
        long unit = steps.get(steps.size() - 1).nanos() > TimeUnit.SECONDS.toNanos(5) ? 100_000_000 : 1_000_000;
        return Form.seconds((steps.get(step).nanos() + unit / 2) / unit * unit);
    }
}
