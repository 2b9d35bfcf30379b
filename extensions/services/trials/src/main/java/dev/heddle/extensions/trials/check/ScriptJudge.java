package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptRunner;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Health;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.world.error.HookError;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The judge of the executions that play scripts. It compares their outcomes with those of serial runs. */
public final class ScriptJudge implements Judge {
    private static final int MAX_CACHED_REFERENCES = 64;

    private final Coordinator coordinator;
    private final ScriptRunner scripts;
    /** The references that have run. They depend only on the script and the seed. */
    private final Map<Long, Map<Script, Transcript>> references = new HashMap<>();
    /** The comparison of the last transcript, once it is known. */
    private final IdentityHashMap<Transcript, Comparison> decided = new IdentityHashMap<>();

    public ScriptJudge(Coordinator coordinator) {
        this.coordinator = coordinator;
        scripts = new ScriptRunner(coordinator);
    }

    public Coordinator coordinator() {
        return coordinator;
    }

    /** Returns the runner for the scripts that are to be judged. */
    public ScriptRunner scripts() {
        return scripts;
    }

    private RequestList requestList() {
        return coordinator.target().workload().requestList();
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

    @Override
    public Optional<Outcome> play(Schedule schedule, StepListener listener) {
        scripts.forgetTranscript();
        Script script = scriptOf(schedule);
        Optional<ListedSend> impossible = script.firstImpossible(requestList());
        if (impossible.isPresent()) {
            return Optional.of(new Outcome.Diverged(divergenceAt(schedule, impossible.get().command(),
                    "the scenario's requests lack it, or a request that it needs")));
        }
        return Optional.of(scripts.play(schedule.header().seed(), script, listener));
    }

    @Override
    public Optional<Divergence> examinePass(Schedule schedule) {
        return scripts.script().flatMap(
                script -> whyVacuous(script).map(reason -> divergenceAt(schedule, lastCommandOf(script), reason)));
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

    private static Divergence divergenceAt(Schedule schedule, String command, String reason) {
        List<Event> events = schedule.events();
        int index = IntStream.range(0, events.size())
                .filter(i -> events.get(i).line().endsWith(Escapes.escape(command))).max().orElse(0);
        return new Divergence(index + 1, events.get(index).line(), reason, List.of());
    }

    @Override
    public List<Schedule> variants(Schedule schedule) {
        Script script = scriptOf(schedule);
        if (scripts.transcript().filter(Transcript::isComplete).isPresent()) {
            // A line that has moved may have left its number to another. Only a run without the hold has all points.
            ScriptVariants.withoutHeldLine(script)
                    .ifPresent(probe -> scripts.play(schedule.header().seed(), probe, StepListener.NONE));
        }
        return scripts.transcript().filter(run -> run.progress() == Transcript.Progress.MISSED).stream()
                .flatMap(missed -> new ScriptVariants(script, missed).all().stream())
                .map(variant -> new Schedule(schedule.header(), variant.events())).toList();
    }

    @Override
    public List<Finding> findings() {
        if (scripts.script().isEmpty()) {
            return List.of();
        }
        Health health = health();
        List<Finding> ofOutcome = comparison().stream().flatMap(decision -> decision.findings().stream())
                .filter(health::isEnabled).map(health::attributed).toList();
        return Stream.of(ofOutcome, varyingReplies(), health.findings()).flatMap(List::stream).toList();
    }

    /** Returns the checks of the last execution that are not about the outcome of its requests. */
    public Health health() {
        return scripts.script()
                .map(script -> new Health(coordinator, new ScriptBaseline(coordinator, script, this::referenceRuns)))
                .orElseGet(() -> Health.of(coordinator));
    }

    private List<Finding> varyingReplies() {
        Optional<Script> plain = scripts.script().filter(script -> script.perturbation().equals(Perturbation.NONE));
        if (plain.isEmpty() || scripts.transcript().isEmpty() || !coordinator.checks(SelfCheck.SAME_REPLY.id())) {
            return List.of();
        }
        return new VaryingReplies(plain.get(), scripts.transcript().get().setup(), requestList())
                .findings(referenceRuns()::afterFreshStart);
    }

    /** Returns the decided comparison of the last execution, if that has played a whole script. */
    public Optional<Comparison> comparison() {
        Optional<Transcript> transcript = scripts.transcript().filter(Transcript::isComplete);
        if (scripts.script().isEmpty() || transcript.isEmpty()) {
            return Optional.empty();
        }
        if (!decided.containsKey(transcript.get())) {
            decided.clear();
            decided.put(transcript.get(), referenceRuns()
                    .compare(scripts.script().get(), transcript.get()));
        }
        return transcript.map(decided::get);
    }

    private ReferenceRuns referenceRuns() {
        if (references.values().stream().mapToInt(Map::size).sum() > MAX_CACHED_REFERENCES) {
            references.clear();
        }
        long seed = coordinator.world().seed();
        return new ReferenceRuns(coordinator, references.computeIfAbsent(seed, first -> new HashMap<>()));
    }
}
