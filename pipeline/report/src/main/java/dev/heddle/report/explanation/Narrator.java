package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.minimizer.Neighborhood;
import dev.heddle.minimizer.Tuning;
import dev.heddle.report.explanation.ClientOperations.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The generator of violation explanations, for scenarios, clusters and tests alike.
 *
 * <p>It records the execution with notes, takes the nearest passing one from the minimizer's {@link Neighborhood},
 * chooses the {@linkplain Relevance relevant} steps, and tests the timeouts among them. Each claim about another
 * execution comes from a replay.
 */
public final class Narrator {
    private static final int MAX_SETTINGS = 4;
    private static final int MAX_STACKS = 3;
    /** The relevance of the steps that the request in question has caused. */
    private static final double OF_REQUEST = 2;

    /** The longest duration setting that is tested. Extending a longer one would make the replay slow. */
    private static final long MAX_SETTING_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Replays replays;
    private final Schedule schedule;
    private final Outcome.Violated end;
    private final AnnotatedExecution execution;
    private final Sentences failing;

    /** The run that waits for an explanation. */
    public interface Requester {
        /** A requester that only waits. */
        Requester UNINTERRUPTED = () -> false;

        /** Returns true if no further replays may begin. The failing execution is explained nevertheless. */
        boolean isInterrupted();

        /** Receives all steps of the failing execution, before any variant of it is replayed. */
        default void recorded(ExecutionRecord steps, Outcome outcome) {}
    }

    private Narrator(Replays replays, Schedule schedule, Outcome.Violated end, AnnotatedExecution execution) {
        this.replays = replays;
        this.schedule = schedule;
        this.end = end;
        this.execution = execution;
        failing = new Sentences(execution, end.violation());
    }

    /**
     * Explains a schedule's violation. The number of replays is limited by their cost, so an expensive execution gets
     * only a few. If this fails, the explanation says so, because the counterexample matters more.
     *
     * @param withoutBugs replays the target without its seeded bugs; null if it has none
     * @param passed the candidates that passed while the schedule was minimized, if it was
     */
    public static Explanation tell(Replays replays, Replays withoutBugs, Schedule schedule, Violation violation,
            Map<Schedule, Long> passed, Requester requester) {
        Traffic traffic = new Traffic(Traffic.ANY_REPLY);
        boolean mayPileUp =
                schedule.header().timing().simulated() && !schedule.events().stream().allMatch(Event::faultFree);
        FailingReplay replay = new FailingReplay(replays, schedule, violation, requester);
        return replay.explain(mayPileUp ? Optional.of(traffic) : Optional.empty(),
                narrator -> narrator.explanation(withoutBugs, passed, requester, new BacklogNarrator(traffic)));
    }

    /** Records the steps of a failing execution, and lets a function explain them. */
    public static Explanation tell(Narration subject, Function<Narrator, Explanation> explanation) {
        return new FailingReplay(subject.replays(), subject.schedule(), subject.violation(), subject.requester())
                .explain(Optional.empty(), explanation);
    }

    private record FailingReplay(Replays replays, Schedule schedule, Violation violation, Requester requester) {
        Explanation explain(Optional<StepListener> other, Function<Narrator, Explanation> explanation) {
            return guarded(violation, () -> {
                AnnotatedExecution execution = new AnnotatedExecution(replays.monitor(violation.invariant()), schedule);
                StepListener listener = other.map(second -> StepListener.both(execution, second)).orElse(execution);
                Outcome outcome = replays.repeat(schedule, violation, listener);
                if (!(outcome instanceof Outcome.Violated end) || !end.violation().sameSignature(violation)) {
                    return Explanation.untold(violation, "the violation does not occur when step recording is enabled");
                }
                if (execution.isComplete()) {
                    requester.recorded(execution.record(), end);
                }
                return explanation.apply(new Narrator(replays, schedule, end, execution));
            });
        }
    }

    /** Returns the result of an analysis, or else an explanation that says why there is none. */
    public static Explanation guarded(Violation violation, Supplier<Explanation> analysis) {
        try {
            return analysis.get();
        } catch (CancellationException cutShort) {
            return Explanation.untold(violation, Objects.toString(cutShort.getMessage(), "the time limit was reached"));
        } catch (RuntimeException | VirtualMachineError failed) {
            return Explanation.untold(violation, "the analysis failed with " + failed);
        }
    }

    /** Returns the first step that differs without the seeded bugs, or null if none can be found. */
    private FirstDifference difference(Replays withoutBugs) {
        if (withoutBugs == null || execution.cost() > Tuning.EXPENSIVE_STEPS) {
            return null;
        }
        try {
            Sentences bugFree = record(withoutBugs, schedule);
            return FirstDifference.between(failing, bugFree, String.join(", ", schedule.header().bugs()));
        } catch (HookError | CancellationException unfit) {
            return null;
        }
    }

    /** Returns the first passing neighbor that can be described. Each one that is tried takes replays. */
    private Optional<Pass> nearestPass(Neighborhood neighborhood, Requester requester) {
        List<Integer> movable = Stream.iterate(execution.end(end.violation()), step -> step >= 0, step -> step - 1)
                .filter(step -> failing.of(step).weight() > Sentences.SILENT).toList();
        return neighborhood.passing(execution.record(), execution.cost(), movable, execution.ids())
                .map(neighbor -> Optional.ofNullable(describe(neighbor, requester))
                        .map(found -> new Pass(neighbor.schedule(), found)))
                .filter(Optional::isPresent).findFirst().flatMap(pass -> pass);
    }

    private record Pass(Schedule schedule, NearestPass.Found found) {}

    /** Returns the first bad state that one of the searches finds. */
    private BadState badState(FailedRun failure, Optional<Schedule> passing) {
        if (!execution.isComplete()) {
            return BadState.UNKNOWN;
        }
        BadStateSearch search = new BadStateSearch(failure, failing);
        LibraryWrites writes = new LibraryWrites(execution, end.violation());
        List<Supplier<BadState>> searches = new ArrayList<>(List.of(writes::ofFacts));
        if (isAboutProgress()) {
            stuckNode().ifPresent(node -> searches.add(() -> search.behindStuckNode(node)));
            FailingRequests.of(execution, end.violation())
                    .ifPresent(stuck -> searches.add(() -> search.behind(stuck, passing)));
        }
        searches.add(writes::ofFiles);
        wronglyServed().filter(any -> passing.isPresent())
                .ifPresent(sent -> searches.add(() -> search.behindWrongValue(sent.request, passing.get())));
        try {
            for (Supplier<BadState> one : searches) {
                BadState state = one.get();
                if (state.isKnown()) {
                    return state;
                }
            }
        } catch (HookError | CancellationException unfit) {
            // The steps must then speak for themselves.
        } catch (RuntimeException | LinkageError failed) {
            return new BadState(List.of("State: unknown, because its analysis failed with " + failed), List.of());
        }
        return BadState.UNKNOWN;
    }

    /** Returns the node that a violation blames, unless it blames a request. */
    private Optional<String> stuckNode() {
        Violation violation = end.violation();
        boolean blamesNode = violation.nodes().size() == 1 && violation.evidence().operation() < 0;
        return violation.nodes().stream().filter(node -> blamesNode).findFirst();
    }

    /** Returns the request whose reply the violation may be about, unless a step is known to change that value. */
    private Optional<Sent> wronglyServed() {
        int last = execution.end(end.violation());
        boolean isSeen = IntStream.rangeClosed(0, last).boxed().flatMap(step -> execution.notes(step).stream())
                .anyMatch(note -> execution.isShownBy(end.violation(), note));
        return execution.operations().all().stream().filter(sent -> !isSeen && sent.hasSucceeded())
                .filter(sent -> sent.end.orElseThrow().step() == last
                        || end.violation().evidence().values().contains(sent.command.text()))
                .reduce((earlier, later) -> later);
    }

    /** Returns the contrast with a passing execution, if both executions were recorded in full. */
    private Optional<Contrast> contrastWith(NearestPass.Found pass) {
        if (!isContrasted() || !execution.isComplete() || !pass.passing().execution().isComplete()) {
            return Optional.empty();
        }
        return Optional.of(new Contrast(failing, pass.passing(), end.violation()));
    }

    /** Returns null if a neighbor cannot be recorded or described, or if there is no time for that. */
    private NearestPass.Found describe(Neighborhood.Neighbor other, Requester requester) {
        if (requester.isInterrupted()) {
            return null;
        }
        try {
            // A large change is described in terms of the failing execution alone.
            Sentences passing = isContrasted() ? record(replays, other.schedule()) : failing;
            return new NearestPass(schedule.events(), failing, passing, end.violation())
                    .describe(other, variant -> record(replays, variant));
        } catch (HookError | CancellationException unfit) {
            return null;
        }
    }

    /** Returns true if the passing execution is recorded too, which costs as much as several replays. */
    private boolean isContrasted() {
        return execution.size() <= Tuning.EXPENSIVE_STEPS || Neighborhood.triesSmallChanges(schedule, execution.cost());
    }

    private Sentences record(Replays on, Schedule variant) {
        AnnotatedExecution recorded = new AnnotatedExecution(on.monitor(end.violation().invariant()), variant);
        if (on.run(variant, recorded) instanceof Outcome.Unsupported || recorded.size() == 0) {
            throw new CancellationException("a variant of the schedule cannot be controlled");
        }
        return new Sentences(recorded, end.violation());
    }

    /** Adds the log to the explanation of a script. It needs no passing neighbor, as its serial runs are known. */
    public Explanation withLog(Explanation steps, Requester requester) {
        FailedRun failure = new FailedRun(replays, requester, execution, end.violation());
        return steps.with(Optional.empty(), new LogNarrator(failure, failing, Optional.empty()).log());
    }

    /** Returns the sentences about the steps of the failing execution. */
    public Sentences sentences() {
        return failing;
    }

    public Violation violation() {
        return end.violation();
    }

    /** Explains the steps of a script around one client's request. */
    public Explanation stepsOf(String client) {
        Violation violation = end.violation();
        // The reads only observe the outcome, which the conclusion states.
        Set<Integer> reads = execution.stepsCausedBy(Workload.PROBER).boxed().collect(Collectors.toSet());
        int firstRequest = execution.performed().filter(execution::isIntervention).findFirst().orElse(0);
        SortedSet<Integer> required = RequiredSteps.of(failing, violation, List.of(stepOfViolation()));
        Relevance relevance = relevanceOf(required);
        relevance.addLandmarks();
        relevance.spread();
        execution.stepsCausedBy(client).findFirst()
                .ifPresent(sent -> relevance.follow(sent, OF_REQUEST));
        required.removeIf(step -> reads.contains(step) && !failing.isAbsence(step) && step != stepOfViolation());
        SortedSet<Integer> told = relevance.choose(
                required, Explanation.maxSteps(required), step -> step >= firstRequest && !reads.contains(step));
        failing.mergeAutocommits(told);
        List<String> ending = Stream.concat(stacks().stream(), violation.evidence().differences().stream()).toList();
        return new Explanation(violation.headline(), opening(Opening.lastEffect(failing, told), told),
                new Lines(failing, told, List.of()).all(), List.of(),
                Explanation.Conclusion.of(ending), Optional.empty());
    }

    /** Adds any backlog to the explanation of the steps. */
    private Explanation explanation(
            Replays withoutBugs, Map<Schedule, Long> passed, Requester requester, BacklogNarrator backlogs) {
        if (!backlogs.hasBacklogAfterFault()) {
            Explanation explanation = explanation(withoutBugs, passed, requester, List.of());
            return explanation.figures().operations().isEmpty() ? explanation : explanation.with(WorkloadPlot.of(
                    execution.operations().all().stream().map(WorkloadPlot.Timed::of).toList(),
                    execution.step(execution.size() - 1).nanos(), backlogs.faults()));
        }
        LoadPlot plot = backlogs.plot(Optional.empty(), backlogs.location().orElse(""));
        return explanation(withoutBugs, passed, requester, backlogs.queues()).with(plot);
    }

    private Explanation explanation(
            Replays withoutBugs, Map<Schedule, Long> passed, Requester requester, List<String> backlogs) {
        Violation violation = end.violation();
        Neighborhood neighborhood = new Neighborhood(schedule, passed,
                (variant, listener) -> !requester.isInterrupted() && replays.passes(variant, listener));
        Optional<Pass> nearest = nearestPass(neighborhood, requester);
        Optional<NearestPass.Found> pass = nearest.map(Pass::found);
        FailedRun failure = new FailedRun(replays, requester, execution, violation);
        BadState state = badState(failure, nearest.map(Pass::schedule));
        Optional<OperationTimeline> operations = OperationTimeline.of(failing, violation);
        FirstDifference difference = requester.isInterrupted() ? null : difference(withoutBugs);
        List<Integer> decisive = new ArrayList<>(difference == null ? List.of() : List.of(difference.event() - 1));
        pass.ifPresent(found -> decisive.addAll(found.decisive()));
        Optional<Contrast> contrast = pass.flatMap(this::contrastWith);
        SortedSet<Integer> told = choose(decisive, state, contrast, pass.isPresent() && isContrasted());

        List<String> ending = new ArrayList<>(stacks());
        ending.addAll(backlogs);
        ending.addAll(new LostNodes(failing, execution.end(violation)).words());
        if (!execution.isComplete()) {
            ending.add("Only the first " + Quantity.of(execution.size(), "step") + " were examined.");
        }
        // It goes without saying that nothing fails, and that less happens, without any request.
        boolean isTrivial = pass.isPresent() && pass.get().removesSoleRequest();
        if (difference != null) {
            ending.add(difference.words());
        } else if (!isTrivial) {
            contrast.ifPresent(found -> ending.addAll(found.words()));
        }
        LogNarrator log = new LogNarrator(failure, failing, nearest.filter(any -> !isTrivial).map(Pass::schedule));
        ending.addAll(log.words(told));
        decisiveSetting(told, requester).ifPresent(ending::add);
        if (!isTrivial) {
            ending.add(pass.map(found -> "It passes if " + found.condition() + ".")
                    .orElse("No similar passing execution was found" + earlyEnd(neighborhood, requester) + "."));
        }
        int located = locatedStep(decisive, told);
        boolean isInApplication = located >= 0 && Opening.hasOwnLine(failing, located);
        int source = Opening.ofLastOperation(failing, violation)
                .orElseGet(() -> isInApplication ? located : Opening.likeliestSource(failing, told));
        List<Integer> unique = contrast.map(found -> found.unique(told)).orElse(List.of());
        List<Explanation.Line> counterparts = contrast.map(found -> found.counterparts(told)).orElse(List.of());
        Explanation.Conclusion conclusion =
                new Explanation.Conclusion(ending, pass.isPresent() && !isTrivial, difference, located + 1);
        // The lines of a bad state have the source already.
        List<String> opening =
                Stream.concat(state.lines().stream(), opening(state.isKnown() ? -1 : source, told).stream()).toList();
        return new Explanation(violation.headline(), opening, new Lines(failing, told, unique).all(), counterparts,
                conclusion, Optional.empty()).with(operations, log.log());
    }

    private boolean isAboutProgress() {
        Violation violation = end.violation();
        boolean awaitsReply = execution.unanswered(violation) >= 0 && violation.evidence().proof().isEmpty();
        return end.liveness() || awaitsReply || replays.hasDeadline(violation.invariant());
    }

    /** Returns the first decisive step if it is told with the line of its effect, and otherwise -1. */
    private int locatedStep(List<Integer> decisive, Set<Integer> told) {
        if (decisive.isEmpty()) {
            return -1;
        }
        int first = decisive.get(0);
        return told.contains(first) && failing.of(first).isLocated() ? first : -1;
    }

    /** Returns the step in which the violation occurs, or -1 if no single step is to blame. */
    private int stepOfViolation() {
        return end.liveness() || !execution.isComplete() ? -1 : execution.end(end.violation());
    }

    private Relevance relevanceOf(SortedSet<Integer> required) {
        Relevance relevance = new Relevance(failing, execution.end(end.violation()));
        required.forEach(relevance::addRoot);
        relevance.addViolation(stepOfViolation());
        relevance.addEvidence(end.violation());
        return relevance;
    }

    /** Returns the decisive steps and that of the violation. In a test, a decisive step may follow the violation. */
    private List<Integer> givenSteps(List<Integer> decisive) {
        int last = execution.end(end.violation());
        return Stream.concat(decisive.stream(), Stream.of(stepOfViolation()))
                .map(step -> execution.causes(step).filter(cause -> cause <= last).findFirst().orElse(-1)).toList();
    }

    /** Returns the required steps and those that lead to a bad state, with their context. */
    private SortedSet<Integer> choose(List<Integer> decisive, BadState state, Optional<Contrast> contrast,
            boolean isContrasted) {
        List<Integer> given = givenSteps(decisive);
        SortedSet<Integer> required = RequiredSteps.of(failing, end.violation(), given);
        int maxSteps = Explanation.maxSteps(required);
        required.addAll(BackwardSlice.from(state.writers(), failing));
        Relevance relevance = relevanceOf(required);
        given.forEach(relevance::addRoot);
        relevance.follow(execution.unanswered(end.violation()), OF_REQUEST);
        if (isContrasted) {
            relevance.addLandmarksBesideContrast();
        } else {
            relevance.addLandmarks();
        }
        contrast.ifPresent(found -> found.addTo(relevance));
        relevance.spread();
        Set<ClientRequest> repeatedProbes = execution.repeatedProbes();
        SortedSet<Integer> told = relevance.choose(required, maxSteps,
                step -> !repeatedProbes.contains(execution.request(step)));
        failing.mergeAutocommits(told);
        told.addAll(required.stream().filter(given::contains).toList());
        return told;
    }

    private List<String> opening(int source, SortedSet<Integer> told) {
        String trigger = Opening.trigger(failing, execution.end(end.violation()));
        return Opening.of(trigger, failing, Opening.outsideScenario(failing, source, told));
    }

    private static String earlyEnd(Neighborhood neighborhood, Requester requester) {
        if (requester.isInterrupted()) {
            return " (interrupted)";
        }
        return neighborhood.isExhausted() ? " (search limit reached)" : "";
    }

    /** Returns the stacks of the deadlocked threads. The violation itself names only their innermost frames. */
    private List<String> stacks() {
        return execution.record().steps().stream().flatMap(step -> step.output().log().stream())
                .filter(line -> line.level().equals(LogLine.STACK) && !line.text().isEmpty()).limit(MAX_STACKS)
                .map(line -> "The stack of " + execution.name(line.source()) + ": " + line.text()).toList();
    }

    /** Looks for a setting that determines the outcome by extending durations, the most likely one first. */
    private Optional<String> decisiveSetting(Set<Integer> told, Requester requester) {
        long affordable = Math.min(MAX_SETTINGS, Tuning.MAX_REPLAY_STEPS / Math.max(1, execution.cost()));
        for (Note setting : suspectSettings(told).limit(affordable).toList()) {
            if (!requester.isInterrupted() && passesIfExtended(setting)) {
                return Optional.of("The setting " + setting.about() + " = " + Form.seconds(setting.nanos())
                        + " matters: with " + Form.seconds(setting.nanos() * StepNotes.PROLONGATION)
                        + ", this schedule passes.");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the durations that the user has set, and the defaults that match the delay of a told timer. The settings
     * whose names have the most words in common with the told steps come first.
     */
    private Stream<Note> suspectSettings(Set<Integer> told) {
        Set<String> delays = told.stream().map(step -> execution.origin(execution.event(step)).delayNanos())
                .filter(nanos -> nanos > 0).map(ShortForms::duration).collect(Collectors.toSet());
        String text = told.stream().flatMap(this::wordsOf).collect(Collectors.joining(" ")).toLowerCase(Locale.ROOT);
        Map<String, Note> byPath = new LinkedHashMap<>();
        for (int step = 0; step < execution.size(); step++) {
            for (Note note : execution.notes(step)) {
                boolean isMatchingDefault = note.kind() == Kind.DEFAULT_SETTING
                        && delays.contains(ShortForms.duration(note.nanos())) && mentions(note, text) > 1;
                boolean isSuspect = note.kind() == Kind.SETTING || isMatchingDefault;
                if (isSuspect && note.nanos() <= MAX_SETTING_NANOS) {
                    byPath.putIfAbsent(note.about(), note);
                }
            }
        }
        return byPath.values().stream()
                .sorted(Comparator.comparingLong((Note setting) -> mentions(setting, text)).reversed());
    }

    private Stream<String> wordsOf(int step) {
        Stream<String> values =
                failing.of(step).effects().stream().flatMap(effect -> effect.clause().values().stream());
        return Stream.concat(Stream.of(failing.of(step).actor(), failing.label(step)), values);
    }

    /** Counts the longer words of a setting's path that a text contains. The first word only names the library. */
    private static long mentions(Note setting, String text) {
        return Stream.of(setting.about().split("[.-]")).skip(1)
                .filter(word -> word.length() > 3 && text.contains(word)).count();
    }

    private boolean passesIfExtended(Note setting) {
        // The longer duration may only delay the violation, so the schedule is extended as well.
        long nanos = end.liveness() ? 0 : 2 * setting.nanos() * StepNotes.PROLONGATION;
        List<Event> events = new ArrayList<>(schedule.events());
        if (events.get(events.size() - 1) instanceof At at && at.last()) {
            events.set(events.size() - 1, at.event() instanceof BeginRecovery recovery
                    ? at.with(new BeginRecovery(recovery.millis() + (int) TimeUnit.NANOSECONDS.toMillis(nanos)))
                    : new At(at.nanos() + nanos, at.event()));
        }
        return replays.passes(new Schedule(schedule.header(), events), new StepListener() {
            @Override
            public void begins(World world) {
                world.log().notes().begin(true, setting.about());
            }

            @Override
            public void stepped(Action action, World world) {
                world.log().notes().take();
            }
        });
    }
}
