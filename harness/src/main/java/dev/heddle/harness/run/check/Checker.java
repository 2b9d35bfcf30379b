package dev.heddle.harness.run.check;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.compare.Comparison;
import dev.heddle.harness.run.health.ErrorReply;
import dev.heddle.harness.run.health.RecurrenceWatch;
import dev.heddle.harness.run.load.LoadVerdict;
import dev.heddle.harness.run.load.LoadWatch;
import dev.heddle.harness.run.load.LoadWatch.Result;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.ScriptClient;
import dev.heddle.harness.run.script.ScriptRunner;
import dev.heddle.harness.run.script.Transcript;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.world.LoggedExceptions.Logged;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import java.net.HttpURLConnection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The judge of one coordinator's {@link SelfCheck}s. It reads an execution that has ended without a violation, and runs
 * its references in a second world, so that the execution itself can still be read.
 */
public final class Checker {
    private static final int MAX_CACHED_REFERENCES = 64;

    private final Coordinator coordinator;
    private final ScriptRunner scripts;
    private final Workload workload;

    /** The references that have run. They depend only on the script and the seed. */
    private final Map<Long, Map<Script, Transcript>> references = new HashMap<>();

    /** The comparison of the last transcript, once it is known. */
    private final IdentityHashMap<Transcript, Comparison> decided = new IdentityHashMap<>();

    private List<Finding> questions = List.of();

    public Checker(Coordinator coordinator) {
        this.coordinator = coordinator;
        scripts = new ScriptRunner(coordinator);
        workload = coordinator.target().workload();
    }

    public Coordinator coordinator() {
        return coordinator;
    }

    /** Returns the runner for the scripts that are to be judged. */
    public ScriptRunner scripts() {
        return scripts;
    }

    /** Returns the questions that the last {@link #replay} has gone past. */
    public List<Finding> questions() {
        return questions;
    }

    /**
     * Replays a schedule. A finding is a violation if the schedule has recorded it, or if it is a failure.
     *
     * @param strategy follows the schedule, unless that is a script
     */
    public Outcome replay(Schedule schedule, Strategy strategy, StepListener listener) {
        long seed = schedule.header().seed();
        questions = List.of();
        coordinator.goPast(schedule.header().checks().goesPast());
        coordinator.endAt(schedule.header().violation());
        if (!Script.isScript(schedule.events())) {
            return withFindings(coordinator.run(seed, strategy, listener), schedule.header());
        }
        scripts.forgetTranscript();
        Script script = scriptOf(schedule);
        Optional<ListedSend> impossible = script.firstImpossible(workload.requestList());
        if (impossible.isPresent()) {
            return divergenceAt(schedule, impossible.get().command(),
                    "the scenario's requests lack it, or a request that it needs");
        }
        Outcome outcome = withFindings(scripts.play(seed, script, listener), schedule.header());
        if (!(outcome instanceof Outcome.Passed)) {
            return outcome;
        }
        return whyVacuous(script).map(reason -> divergenceAt(schedule, lastCommandOf(script), reason)).orElse(outcome);
    }

    /**
     * Reads the script of a schedule.
     *
     * @throws HookError if its lines are in an order that makes no sense
     */
    public static Script scriptOf(Schedule schedule) {
        try {
            return Script.of(schedule.events());
        } catch (IllegalArgumentException invalid) {
            throw HookError.wrong("the schedule", "is invalid: " + invalid.getMessage());
        }
    }

    /** Returns the reason why the script that has just passed has tested nothing, if there is one. */
    private Optional<String> whyVacuous(Script script) {
        Optional<Transcript> transcript = scripts.transcript();
        if (transcript.isEmpty() || transcript.get().progress() == Transcript.Progress.CUT_SHORT) {
            return Optional.of("the system did not start, or was too busy to finish the script");
        }
        if (!transcript.get().isComplete()) {
            return Optional.of("its call or message never comes");
        }
        boolean mustSucceed = script.perturbation() instanceof Perturbation.Overlap
                || script.perturbation() instanceof Perturbation.Restart;
        if (mustSucceed && transcript.get().compared().stream().allMatch(Exchange::isFutile)) {
            return Optional.of("it " + transcript.get().compared().get(0).result());
        }
        return transcript.map(decided::get).flatMap(Comparison::obstacle)
                .map("the serial runs are no specification: "::concat);
    }

    private static String lastCommandOf(Script script) {
        return script.perturbation().sends().stream().findFirst().map(ListedSend::command).orElse("");
    }

    private static Outcome divergenceAt(Schedule schedule, String command, String reason) {
        List<Event> events = schedule.events();
        int index = IntStream.range(0, events.size())
                .filter(i -> events.get(i).line().endsWith(Escapes.escape(command))).max().orElse(0);
        return new Outcome.Diverged(new Divergence(index + 1, events.get(index).line(), reason, List.of()));
    }

    private Outcome withFindings(Outcome outcome, Header header) {
        // Findings may take further executions, which a schedule for another property is not worth.
        String recorded = header.violation().split(" ", 2)[0];
        boolean isWanted = recorded.isEmpty() || SelfCheck.isId(recorded);
        if (outcome instanceof Outcome.Violated violated && !violated.violation().sameSignature(header.violation())) {
            // The recorded finding may have arisen in the same check as this violation, or after it.
            return first(findingsOfSteps(), finding -> finding.violation().sameSignature(header.violation()))
                    .orElse(outcome);
        }
        if (!(outcome instanceof Outcome.Passed)) {
            return outcome;
        }
        List<Finding> all = isWanted ? findings() : findingsOfSteps();
        questions = all.stream().filter(finding -> finding.weight() == Weight.QUESTION).toList();
        all.stream().filter(finding -> finding.weight() == Weight.EXCUSED).map(Finding::asExcuse)
                .forEach(coordinator.world().port()::remark);
        boolean hasNoReplies = coordinator.loadWatch().filter(watch -> watch.result() == Result.ONE_WAY).isPresent();
        if (hasNoReplies && recorded.equals(SelfCheck.RECOVERS_UNDER_LOAD.id())) {
            LoadVerdict.undecided("no request gets a reply").remarks().forEach(coordinator.world().port()::remark);
        }
        return first(all, finding -> finding.violation().sameSignature(header.violation()))
                .or(() -> first(all, finding -> !finding.isWarning()))
                .or(() -> first(all, finding -> finding.violation().isRecordedAs(header.violation()))).orElse(outcome);
    }

    private static Optional<Outcome> first(List<Finding> findings, Predicate<Finding> wanted) {
        return findings.stream().filter(wanted).findFirst()
                .map(finding -> Outcome.Violated.ofLiveness(finding.violation()));
    }

    /** Returns the findings of the last execution, which must have passed. This may run references. */
    public List<Finding> findings() {
        List<Finding> ofOutcome = comparison().stream().flatMap(decision -> decision.findings().stream())
                .filter(this::isEnabled).map(this::attributed).toList();
        Optional<Finding> ofLoad = loadVerdict().flatMap(LoadVerdict::violation)
                .map(violation -> new Finding(violation, Weight.FAILURE, ""));
        return Stream.of(ofOutcome, varyingReplies(), ofLoad.stream().toList(), healthFindings()).flatMap(List::stream)
                .toList();
    }

    private List<Finding> varyingReplies() {
        Optional<Script> plain = coordinator.script().filter(script -> script.perturbation().equals(Perturbation.NONE));
        if (plain.isEmpty() || scripts.transcript().isEmpty() || !coordinator.checks(SelfCheck.SAME_REPLY.id())) {
            return List.of();
        }
        return new VaryingReplies(plain.get(), scripts.transcript().get().setup(), workload.requestList())
                .findings(new ReferenceRuns(coordinator, referencesOfLastSeed())::afterFreshStart);
    }

    /** Returns the findings that the last execution has gone past. */
    public List<Finding> findingsOfSteps() {
        return coordinator.world().port().findings().stream().filter(this::isEnabled).toList();
    }

    /** A question remains one after a known defect, so that the same line accepts it. */
    private Finding attributed(Finding finding) {
        if (finding.isWarning()) {
            return finding;
        }
        return new Finding(coordinator.attribute(finding.violation()), finding.weight(), finding.difference());
    }

    /** Returns the verdict on the last execution's load, if it was watched. It may take another execution. */
    public Optional<LoadVerdict> loadVerdict() {
        Optional<LoadVerdict> verdict = coordinator.loadWatch().map(watch -> LoadVerdict.of(watch, this::runOnlyLoad))
                .map(found -> new LoadVerdict(found.violation().map(coordinator::attribute), found.remarks()));
        verdict.ifPresent(found -> found.remarks().forEach(coordinator.world().port()::remark));
        return verdict;
    }

    private LoadWatch runOnlyLoad() {
        List<Event> events = new ArrayList<>(coordinator.events());
        events.add(new At(coordinator.world().nowNanos() - World.EPOCH_NANOS, new End()));
        return runCommands(events).loadWatch().orElseThrow();
    }

    /** Returns those {@link #findings} that are neither about the outcome of requests nor about a load. */
    public List<Finding> healthFindings() {
        List<Finding> findings = new ArrayList<>(findingsOfSteps());
        // Under load, errors count against the share of successful replies instead.
        if (coordinator.checks(SelfCheck.NO_SERVER_ERROR.id()) && coordinator.world().load().flow().isEmpty()) {
            ErrorReply.in(coordinator.world(), workload.catalog())
                    .forEach(error -> judge(error).map(this::attributed).ifPresent(findings::add));
        }
        findings.addAll(recurrences());
        return findings.stream().filter(this::isEnabled).toList();
    }

    public boolean isEnabled(Finding finding) {
        return coordinator.checks(finding.violation().invariant());
    }

    /** Returns the findings for the exceptions that were still recurring when the last execution ended. */
    public List<Finding> recurrences() {
        return coordinator.recurringExceptions().stream().map(this::judge).map(this::attributed).toList();
    }

    /** Returns true if the last execution has ended with an exception that has recurred only since its first fault. */
    public boolean hasNewRecurrence() {
        return !coordinator.world().faultFree() && !coordinator.recurringExceptions().isEmpty();
    }

    /** Returns the decided comparison of the last execution, if that has played a whole script. */
    public Optional<Comparison> comparison() {
        Optional<Transcript> transcript = scripts.transcript().filter(Transcript::isComplete);
        if (coordinator.script().isEmpty() || transcript.isEmpty()) {
            return Optional.empty();
        }
        if (!decided.containsKey(transcript.get())) {
            decided.clear();
            decided.put(transcript.get(), new ReferenceRuns(coordinator, referencesOfLastSeed())
                    .compare(coordinator.script().get(), transcript.get()));
        }
        return transcript.map(decided::get);
    }

    private Map<Script, Transcript> referencesOfLastSeed() {
        if (references.values().stream().mapToInt(Map::size).sum() > MAX_CACHED_REFERENCES) {
            references.clear();
        }
        return references.computeIfAbsent(coordinator.world().seed(), first -> new HashMap<>());
    }

    private Optional<Finding> judge(ErrorReply error) {
        if (coordinator.script().isPresent()) {
            return judgeInScript(error, coordinator.script().get());
        }
        // Random executions send listed requests in orders that nobody has promised to work.
        if (workload.requestList().find(error.request()).isPresent()) {
            return Optional.empty();
        }
        // A scenario with a load has a limited capacity, which a burst of commands may exceed.
        boolean isShed = error.status() == HttpURLConnection.HTTP_UNAVAILABLE && !error.occasion().serial();
        if (isShed && workload.load().isPresent()) {
            return Optional.empty();
        }
        if (!error.occasion().servedBefore() && !recursOnceReady(error)) {
            return Optional.empty();
        }
        return Optional.of(error.occasion().serial()
                ? error.finding(Weight.FAILURE, "in a serial run without faults")
                : error.finding(Weight.QUESTION, "when requests overlap, without any fault"));
    }

    private Optional<Finding> judgeInScript(ErrorReply error, Script script) {
        String client = error.occasion().client();
        if (script.perturbation().equals(Perturbation.NONE) && !client.equals(Workload.PROBER)) {
            return Optional.of(error.finding(Weight.FAILURE, "in a serial run without faults"));
        }
        if (!ScriptClient.OF_PAIR.contains(client)) {
            return Optional.empty();
        }
        if (!(script.perturbation() instanceof Perturbation.Overlap overlap)) {
            return Optional.of(error.finding(Weight.QUESTION, "when it is sent again"));
        }
        OverlapError inOverlap =
                new OverlapError(script, overlap, ScriptClient.OF_PAIR.indexOf(client), error.status());
        ReferenceRuns serial = new ReferenceRuns(coordinator, referencesOfLastSeed());
        return Optional.of(error.finding(Weight.QUESTION, inOverlap.circumstance(serial::afterFreshStart)));
    }

    /** Returns true if the error also occurs if the whole execution happens later. */
    private boolean recursOnceReady(ErrorReply error) {
        long delayNanos = TrialDurations.LATE_START.toNanos();
        List<Event> later =
                coordinator.events().stream().<Event>map(event -> ((At) event).delayed(delayNanos)).toList();
        return ErrorReply.in(runCommands(later).world(), workload.catalog()).stream()
                .anyMatch(again -> again.kind().equals(error.kind()));
    }

    private Finding judge(Logged logged) {
        boolean needsFault = !coordinator.world().faultFree() && runWithoutFaults().recurringExceptions().stream()
                .noneMatch(again -> again.kind().equals(logged.kind()));
        return RecurrenceWatch.findingOf(logged, needsFault ? Weight.FAILURE : Weight.QUESTION);
    }

    /** Runs the requests of the last execution for just as long, and returns the coordinator of that run. */
    private Coordinator runWithoutFaults() {
        if (coordinator.script().isEmpty()) {
            return runCommands(coordinator.events());
        }
        Script script = coordinator.script().get();
        Coordinator second = coordinator.forReferences();
        // The trial has also waited for retries or for a restart.
        int extraSeconds = 2 * (int) TrialDurations.LATE_START.toSeconds();
        Script.Waits waits = script.waits().withHealing(script.waits().healing() + extraSeconds);
        new ScriptRunner(second).play(coordinator.world().seed(), Script.serial(script.sends(), waits),
                StepListener.NONE);
        return second;
    }

    /** Runs the commands and the load among some events, and a recovery phase at the time of the last event. */
    private Coordinator runCommands(List<Event> events) {
        Deque<At> left = new ArrayDeque<>();
        events.stream().filter(event -> At.plain(event) instanceof Command || At.plain(event) instanceof Load)
                .forEach(event -> left.add((At) event));
        int recoveryMillis = Math.max(1, coordinator.target().recoveryMillis());
        left.add(new At(events.get(events.size() - 1).atNanos(), new BeginRecovery(recoveryMillis)));
        Coordinator second = coordinator.forReferences();
        second.run(coordinator.world().seed(), world -> nextOf(left, world), StepListener.NONE);
        return second;
    }

    private static @Nullable Action nextOf(Deque<At> events, World world) {
        Optional<Node> unstarted = world.nodes().stream().filter(node -> node.incarnation() == 0).findFirst();
        if (unstarted.isPresent()) {
            return new Boot(unstarted.get().name());
        }
        if (events.isEmpty()) {
            return null;
        }
        Action due = world.model().dueBefore(events.element());
        if (due != null) {
            return due;
        }
        At next = events.remove();
        return new Intervention(next.nanos(), (Action) next.event());
    }
}
