package dev.heddle.report.explanation;

import static dev.heddle.report.explanation.ShortForms.brief;
import static dev.heddle.report.explanation.ShortForms.duration;
import static dev.heddle.report.explanation.ShortForms.examined;
import static dev.heddle.report.explanation.ShortForms.isMachinery;
import static dev.heddle.report.explanation.ShortForms.plain;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.HandoverFault;
import dev.heddle.harness.inject.fault.ThrowFault;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Clause.Type;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sentences that describe an execution's steps. */
public final class Sentences {
    /** The weights of a step in application code, and of a library step. */
    static final double OWN = 1;
    static final double MINOR = 0.5;
    /** The weight of a step that is shown only if it decides the outcome. */
    public static final double FAINT = 0.01;
    public static final double SILENT = 0;

    static final String JOURNAL = "/journal";

    /** The time within which a node's changes to one value are merged into one sentence. */
    private static final long BURST_NANOS = 100_000_000;
    /** The timers that only drive threads and the network. */
    private static final Set<TimerKind> ROUTINE_TIMERS = EnumSet.of(
            TimerKind.WAKE_UP, TimerKind.MAIN, TimerKind.TCP_BYTES, TimerKind.TCP_RETRANSMISSION, TimerKind.DNS);
    private static final int POLLING_VISITS = 200;
    private static final int MAX_RECEIVED_LENGTH = 300;

    private final AnnotatedExecution execution;
    private final StepEffects effects;
    private final MessageFields fields;
    private final int end;
    private final Map<Integer, List<Integer>> alike = new HashMap<>();
    /** The text of each step without its waits, which depend on the timing. */
    private final Map<Integer, String> texts = new HashMap<>();
    private final List<Sentence> all = new ArrayList<>();
    private final Map<Integer, Set<String>> keys = new HashMap<>();
    /** The number of steps at each source location. A rare location says more about a step than a frequent one. */
    private final Map<String, Long> visits;
    /** The steps whose sentences name the message, timer, task or command that they handle. */
    private final BitSet namesOccasion = new BitSet();
    /** The last step that did nothing but change a library value, keyed by node and value. */
    private final Map<List<String>, Integer> bursts = new HashMap<>();

    /**
     * A description of a step.
     *
     * @param opening the step's trigger, with its subject
     * @param effects everything that the step does, even if the text has no room for it
     */
    public record Sentence(String actor, String opening, String text, String location, double weight,
            List<Note> effects) {
        static final Sentence NONE = new Sentence("", "", "", "", SILENT, List.of());

        /** Returns true if the location is that of an effect, rather than some line that the step reaches. */
        boolean isLocated() {
            return !location.isEmpty() && effects.stream().map(Note::location).anyMatch(location::equals);
        }
    }

    public Sentences(AnnotatedExecution execution, Violation violation) {
        this.execution = execution;
        effects = new StepEffects(execution, violation);
        visits = IntStream.range(0, execution.size()).boxed().flatMap(this::locations)
                .collect(Collectors.groupingBy(location -> location, Collectors.counting()));
        fields = new MessageFields(execution.record().messages().stream().map(ExecutionRecord.Message::delivery)
                .filter(sent -> sent instanceof Deliver && !execution.traits(sent).internal())
                .map(sent -> examined(((Deliver) sent).message().text())), violation.evidence());
        IntStream.range(0, execution.size()).forEach(step -> all.add(describe(step)));
        end = execution.end(violation);
        steps().filter(step -> step <= end).boxed().collect(Collectors.groupingBy(this::template))
                .values().forEach(group -> group.forEach(step -> alike.put(step, group)));
    }

    /** Returns a key that is equal for similar steps. The numbers in the names of nodes count. */
    private List<Object> template(int step) {
        String text = texts.getOrDefault(step, "");
        return List.of(isAbsence(step), ShortForms.template(text), execution.record().nodes().stream()
                .filter(text::contains).sorted(Comparator.comparingInt(text::indexOf)).toList());
    }

    public AnnotatedExecution execution() {
        return execution;
    }

    public Sentence of(int step) {
        return all.get(step);
    }

    /** Returns the steps that have a description. */
    IntStream steps() {
        return IntStream.range(0, all.size()).filter(step -> of(step).weight > SILENT);
    }

    /** Returns the steps, up to the violation, that differ from a step only in numbers and ids. */
    List<Integer> alike(int step) {
        return alike.getOrDefault(step, List.of());
    }

    /** Returns those {@link #alike} steps that concern the same rows, entities or records. */
    List<Integer> similar(int step) {
        return alike(step).stream().filter(other -> keys(other).equals(keys(step))).toList();
    }

    /** Returns the application's values in a step: its message, and the arguments of its effects. */
    public Stream<String> values(int step) {
        return Stream.concat(Stream.of(label(step)), of(step).effects.stream()
                .flatMap(effect -> effect.clause().without(Type.CONNECTION).without(Type.LOCK_HOLDER).values()
                        .stream()));
    }

    /** Returns the {@link Keys} in a step. Nodes and clients are not among them. */
    Set<String> keys(int step) {
        return keys.computeIfAbsent(step, any -> withoutParties(Keys.in(values(step))));
    }

    /** Returns false for a change to a value that the property reads, if it is to another entry than the last one. */
    boolean mayConcernViolation(Note change) {
        if (!execution.isRead(change)) {
            return true;
        }
        Stream<String> lastValues = of(end).effects.stream().filter(execution::isRead)
                .flatMap(effect -> effect.clause().values().stream());
        return Keys.mayOverlap(
                withoutParties(Keys.in(change.clause().values().stream())), withoutParties(Keys.in(lastValues)));
    }

    /** Returns the keys that a violation names. */
    Set<String> keysOf(Violation violation) {
        return withoutParties(Keys.in(violation.evidence().values().stream()));
    }

    private Set<String> withoutParties(Set<String> words) {
        words.removeIf(word -> execution.record().nodes().contains(word) || word.matches("c\\d+"));
        return words;
    }

    /** Removes each statement from the told steps whose own commit is told next, as that names it again. */
    public void mergeAutocommits(SortedSet<Integer> told) {
        for (int step : List.copyOf(told)) {
            List<String> statement = statementIn(step, Type.AUTOCOMMIT);
            boolean isRepeatedNext = !statement.isEmpty() && told.tailSet(step + 1).stream().limit(1)
                    .anyMatch(next -> statementIn(next, Type.SQL_STATEMENT).containsAll(statement));
            if (isRepeatedNext) {
                told.remove(step);
            }
        }
    }

    private List<String> statementIn(int step, Type type) {
        return of(step).effects.stream().flatMap(effect -> effect.clause().values(type).stream()).toList();
    }

    /** Returns true for a commit or a rollback that is a statement of its own. */
    public boolean endsTransaction(int step) {
        return values(step).anyMatch(value -> value.matches("(?i)\"?(commit|rollback)\"?"));
    }

    /** Returns true if something is lost, refused, cancelled or left unfinished in a step. */
    public boolean isAbsence(int step) {
        return of(step).effects.stream().anyMatch(effect -> effect.kind().compareTo(Kind.SETBACK) <= 0);
    }

    boolean runsApplication() {
        return !visits.isEmpty();
    }

    /** Returns a new set with the application's lines that any step reaches. */
    Set<String> reachedLines() {
        return new HashSet<>(visits.keySet());
    }

    /** Returns the text of the message, timer or exchange that a step's sentence names, or an empty string. */
    String label(int step) {
        if (!namesOccasion.get(step)) {
            return "";
        }
        Handover handover = EventShape.handover(execution.event(step));
        if (handover instanceof Deliver deliver) {
            return plain(examined(deliver.message().text()));
        }
        if (handover instanceof Fire fire) {
            return fire.timer();
        }
        return handover instanceof Run run && execution.isExternal(run) ? run.task() : "";
    }

    private Sentence describe(int step) {
        List<Note> done = effects.of(step);
        String rarest = rarestLocation(step);
        boolean runsApplication = !rarest.isEmpty();
        double weight = weight(step, done, runsApplication);
        if (weight == SILENT) {
            return Sentence.NONE;
        }
        Handover handover = handoverIn(step, done);
        boolean ofNode = handover != null && isAttributedToNode(step, handover, runsApplication);
        boolean hasNoLine = !runsApplication && done.stream().allMatch(effect -> effect.location().isEmpty());
        String actor = ofNode && hasNoLine ? nodeOrTestActor(step) : actorOf(step);
        if (ofNode && done.size() == 1 && done.get(0).kind() == Kind.CHANGE && !done.get(0).about().isEmpty()) {
            continueBurst(step, actor, done);
        }
        String opening = "";
        if (handover == null) {
            opening = happeningIn(step);
        } else if (execution.has(step, Kind.FAILED_CALL) && !(handover instanceof Fire)) {
            opening = failureOf(handover);
        } else if (!ofNode && !effectsSayEnough(step, handover, done, runsApplication)) {
            opening = occasion(handover, actor);
        }
        namesOccasion.set(step, !opening.isEmpty());
        // A thread runs until it blocks, which can be much more work than a message causes.
        int room = EffectWords.MAX_EFFECTS * (handover instanceof Run ? 2 : 1);
        List<Note> kept = EffectWords.kept(done, room);
        String location = locationOf(kept, rarest, handover);
        boolean cutShort = execution.event(step) instanceof CrashPoint
                && done.stream().anyMatch(effect -> effect.kind() != Kind.LOSS);
        String joined = cutShort
                ? opening + "; in that step, " + EffectWords.join(actor, "", kept, location)
                : EffectWords.join(actor, opening, kept, location);
        String text = plain(joined) + EffectWords.omission(done, room);
        List<Note> withoutWaits = kept.stream().filter(effect -> effect.kind() != Kind.WAIT).toList();
        texts.put(step, kept.size() < 2 ? text : plain(EffectWords.join(actor, opening, withoutWaits, location)));
        boolean onlyStarts = handover instanceof Run run && run.kind() == TaskKind.START;
        boolean saysNothing = done.isEmpty() && (opening.isEmpty() || onlyStarts);
        String trigger = handover instanceof Deliver && !opening.isEmpty() ? plain(opening) : text;
        return new Sentence(actor, trigger, text, location, saysNothing ? FAINT : weight, done);
    }

    /** Returns the message, timer or task that an actor handles in a step, or null if no actor handles its event. */
    private Handover handoverIn(int step, List<Note> done) {
        Event event = execution.event(step);
        if (event instanceof Arrive arrive && !done.isEmpty()) {
            return arrive.handover();
        }
        return event instanceof Handover handover ? handover : null;
    }

    /** Returns true if a step's actor means nothing to the reader, such as one that changes a view or a connection. */
    private boolean isAttributedToNode(int step, Handover handover, boolean runsApplication) {
        if (execution.isOfServer(step)) {
            return true;
        }
        if (effects.isOwn(handover)) {
            return false;
        }
        boolean onlyChangesState =
                !runsApplication && execution.has(step, Kind.CHANGE) && !execution.traits(handover).protocol();
        return isMachinery(handover) || onlyChangesState;
    }

    /** A test has only one node, whose name would say nothing. */
    private String nodeOrTestActor(int step) {
        String owner = execution.owner(step);
        return owner.startsWith(TestNode.NAME + "/") ? actorOf(step) : Event.nodeOf(owner);
    }

    private String actorOf(int step) {
        return execution.prefix(step) + ShortForms.describingAsks(execution.name(execution.owner(step)));
    }

    /** Describes a message or an exchange that a fault has hit. */
    private String failureOf(Handover handover) {
        if (handover instanceof Deliver lost) {
            String text = lost.message().text();
            String request = text.matches("[A-Z]+ /.*") ? "request " : "";
            return execution.name(lost.owner()) + " never reads the " + request + text;
        }
        return '"' + subjectOf((Run) handover) + "\" fails in transit";
    }

    private static String subjectOf(Run exchange) {
        return exchange.kind() == TaskKind.CALLBACK ? exchange.kind().subject(exchange.task()) : exchange.task();
    }

    /** Returns true if naming the message or the timer of a step would add nothing to its effects. */
    private boolean effectsSayEnough(int step, Handover handover, List<Note> done, boolean runsApplication) {
        if (!(handover instanceof Deliver deliver)) {
            return handover instanceof Fire && done.stream().anyMatch(effect -> effect.clause().is(Type.TIMEOUT));
        }
        // A journal's failure has the same text as its confirmation, and its other replies say nothing.
        boolean doesNothing = done.isEmpty() && !runsApplication;
        if (deliver.message().from().endsWith(JOURNAL) && (execution.has(step, Kind.SETBACK) || doesNothing)) {
            return true;
        }
        // A reply that comes too late for its ask is named as a dead letter.
        return deliver.owner().endsWith("/ask") && done.size() == 1 && done.get(0).clause().is(Type.DEAD_LETTER);
    }

    /** Returns the line of the most important effect, or else some line of the step, or the one that set its timer. */
    private String locationOf(List<Note> kept, String rarest, Handover handover) {
        String ofEffect = kept.stream().min(Comparator.comparing(Note::kind)).map(Note::location).orElse("");
        if (!ofEffect.isEmpty()) {
            return ofEffect;
        }
        if (rarest.isEmpty() && handover instanceof Fire) {
            return execution.origin(handover).site().location();
        }
        return rarest;
    }

    Stream<String> locations(int step) {
        return execution.notes(step).stream().map(Note::location).filter(location -> !location.isEmpty()).distinct();
    }

    /**
     * Returns a step's least frequently executed line, from the file with most of its rarely executed lines, or an
     * empty string.
     */
    private String rarestLocation(int step) {
        Map<String, Double> rarity = locations(step).collect(Collectors.toMap(
                EffectWords::file, location -> 1.0 / (visits.get(location) * visits.get(location)), Double::sum));
        return locations(step)
                .min(Comparator.comparingDouble((String location) -> -rarity.get(EffectWords.file(location)))
                        .thenComparing(visits::get))
                .orElse("");
    }

    /** Merges the node's previous change to the same value into this step's effects, if it happened just before. */
    private void continueBurst(int step, String node, List<Note> done) {
        Integer last = bursts.put(List.of(node, done.get(0).about()), step);
        if (last != null && of(last).effects.size() < EffectWords.MAX_EFFECTS
                && execution.step(step).nanos() - execution.step(last).nanos() < BURST_NANOS) {
            done.addAll(0, all.set(last, Sentence.NONE).effects);
        }
    }

    private double weight(int step, List<Note> done, boolean runsApplication) {
        Event event = execution.event(step);
        if (event instanceof Deliver && execution.has(step, Kind.FAILED_CALL)) {
            return OWN;
        }
        if (onlyCallsService(step, done)) {
            return SILENT;
        }
        if (onlyCarriesSql(step, done)) {
            return FAINT;
        }
        if (!runsApplication && onlyForwards(step, done)) {
            return FAINT;
        }
        boolean hasEffect = done.stream().anyMatch(effect -> effect.kind().compareTo(Kind.LOG) < 0);
        if (hasEffect || execution.isIntervention(step)) {
            boolean onlyWarns = event instanceof Handover && !isOwn(step) && done.stream().allMatch(EffectWords::isLog);
            return event instanceof Boot || onlyWarns ? MINOR : OWN;
        }
        if (execution.isOfServer(step) || onlyPolls(step, done)) {
            return SILENT;
        }
        if (done.isEmpty() && resumesTestAtOnce(step)) {
            return runsApplication ? FAINT : SILENT;
        }
        return switch (event) {
            case Deliver deliver -> weightOfMessage(step, deliver, done, runsApplication);
            case Fire fire -> weightOfTimer(step, fire, done, runsApplication);
            case Run run -> weightOfTask(step, run, done, runsApplication);
            case Arrive _ when isOwn(step) && execution.step(step).chosen() -> OWN;
            default -> SILENT;
        };
    }

    private double weightOfMessage(int step, Deliver deliver, List<Note> done, boolean runsApplication) {
        boolean doesSomething = runsApplication || !done.isEmpty();
        if (isOwn(step)) {
            boolean onlyArrives = !doesSomething && isMachinery(deliver);
            return onlyArrives ? MINOR : OWN;
        }
        boolean isUnusual = execution.traits(deliver).protocol() && !execution.isRoutine(deliver);
        return isUnusual || doesSomething ? MINOR : SILENT;
    }

    private double weightOfTimer(int step, Fire fire, List<Note> done, boolean runsApplication) {
        boolean isSetByApplication = fire.kind() != TimerKind.TCP_RETRANSMISSION
                && !execution.origin(fire).site().callee().matches("|create|apply");
        boolean hasLine = runsApplication || isSetByApplication;
        if (isOwn(step) && (hasLine || execution.step(step).chosen())) {
            return OWN;
        }
        boolean isOfLibrary = fire.kind() == TimerKind.OTHER && !hasLine && runsApplication();
        boolean isRoutine =
                execution.isRoutine(fire) || isMachinery(fire) || ROUTINE_TIMERS.contains(fire.kind()) || isOfLibrary;
        return isRoutine && done.isEmpty() ? SILENT : MINOR;
    }

    private double weightOfTask(int step, Run run, List<Note> done, boolean runsApplication) {
        boolean isStart = run.kind() == TaskKind.START;
        boolean resumesAtLine = run.resumesAt() != null && run.resumesAt().contains(":");
        if (execution.isExternal(run) || resumesAtLine) {
            return OWN;
        }
        if (runsApplication) {
            return isStart ? MINOR : OWN;
        }
        if (!done.isEmpty()) {
            return MINOR;
        }
        return isStart && isOwn(step) ? FAINT : SILENT;
    }

    /** Returns true if a step handles a message, timer or task of the application. */
    private boolean isOwn(int step) {
        Handover handover = EventShape.handover(execution.event(step));
        return handover != null && effects.isOwn(handover);
    }

    /** Returns true if a test's own thread continues, after a moment at most. */
    private boolean resumesTestAtOnce(int step) {
        return TestNode.isTestThread(execution.owner(step)) && execution.task(step) < 0
                && execution.origin(execution.event(step)).delayNanos() < StepEffects.MOMENT_NANOS;
    }

    /** Returns true if a step only calls a service, or gets its reply. The service's own step says more. */
    private boolean onlyCallsService(int step, List<Note> done) {
        if (execution.event(step) instanceof Deliver || execution.isIntervention(step)) {
            return false;
        }
        return execution.callsService(step)
                && done.stream().allMatch(effect -> effect.kind() == Kind.WAIT || effect.kind() == Kind.CREATION);
    }

    /**
     * Returns true if a step only sends or delivers a statement or its result. The step that runs it is more
     * informative.
     */
    private boolean onlyCarriesSql(int step, List<Note> done) {
        if (!(execution.event(step) instanceof Run run) || execution.has(step, Kind.FAILED_CALL)) {
            return false;
        }
        if (done.isEmpty()) {
            return run.kind() == TaskKind.SQL || run.kind() == TaskKind.SQL_RESULT;
        }
        return done.stream().allMatch(effect -> effect.clause().is(Type.SQL_REQUEST));
    }

    /** Returns true if a library's step only passes on a message of the application. */
    private boolean onlyForwards(int step, List<Note> done) {
        Event event = execution.event(step);
        // Without any application code, the library's steps are all there is to tell.
        if (!runsApplication() || execution.step(step).chosen() || execution.isExternal(event)) {
            return false;
        }
        if (done.isEmpty()) {
            return event instanceof Deliver && execution.owner(step).endsWith("/ask");
        }
        if (!done.stream().allMatch(effect -> effect.clause().is(Type.SEND) && effect.kind() == Kind.ACTION)) {
            return false;
        }
        boolean answers = event instanceof Deliver got && effects.isOwn(got)
                && done.stream().anyMatch(sent -> !got.message().text().contains(EventShape.kind(sent.value())));
        return !answers;
    }

    /** Returns true if a step does nothing but poll in a busy loop. */
    private boolean onlyPolls(int step, List<Note> done) {
        return execution.has(step, Kind.WAIT) && done.stream().allMatch(effect -> effect.kind() == Kind.WAIT)
                && visits.getOrDefault(rarestLocation(step), 0L) > POLLING_VISITS;
    }

    /** Returns the reason for which a step runs, even if the step has no sentence. */
    String occasionOf(int step) {
        Handover handover = EventShape.handover(execution.event(step));
        if (handover == null || execution.isIntervention(step)) {
            return happeningIn(step);
        }
        String actor = actorOf(step);
        String occasion = occasion(handover, actor);
        return occasion.isEmpty() ? actor + " runs" : Excerpt.ofValue(plain(occasion));
    }

    /** Describes the event of a step that no actor handles, with the call that it hits. */
    String happeningIn(int step) {
        Event event = execution.event(step);
        return execution.callOf(step).map(call -> call.words(event, happening(event)))
                .or(() -> execution.hitBy(step).flatMap(hit -> nameOfExchange(hit, event)).flatMap(event::wordsAbout))
                .orElse(happening(event));
    }

    private static Optional<String> nameOfExchange(Event hit, Event fault) {
        if (hit instanceof Deliver deliver) {
            Event.Envelope message = deliver.message();
            return Optional.of("'" + brief(plain(examined(message.text()))) + "' from "
                    + Event.nodeOf(message.from()) + " to " + message.receivingNode());
        }
        if (hit instanceof Run run) {
            String ends = Stream.concat(fault.nodes().stream(), Stream.of(Event.nodeOf(run.owner()))).distinct()
                    .collect(Collectors.joining(" to "));
            return Optional.of("'" + Excerpt.ofValue(subjectOf(run)) + "' from " + ends);
        }
        return Optional.empty();
    }

    /** Describes a command, a fault or another event that no actor handles. */
    String happening(Event event) {
        if (event instanceof Command command && !command.startsSession()) {
            return command.client() + " sends " + command.text() + " to " + command.node();
        }
        if (event instanceof Handover handover) {
            String actor = execution.name(handover.owner());
            String occasion = occasion(handover, actor);
            return occasion.isEmpty() ? actor + " runs" : occasion;
        }
        if (event instanceof ThrowFault fault && fault.during() instanceof Run run && run.kind() == TaskKind.PERSIST) {
            return execution.name(run.owner()) + " fails to store " + run.kind().subject(Excerpt.ofValue(run.task()));
        }
        return event instanceof HandoverFault fault && fault.during() instanceof Run run
                ? fault.wordsDuring(happening(run))
                : event.words(Excerpt::ofValue);
    }

    /** Returns a description of why an actor runs, or an empty string if its effects say enough. */
    private String occasion(Handover handover, String actor) {
        if (handover instanceof Deliver deliver) {
            return messageArrives(deliver, actor);
        }
        if (handover instanceof Fire fire) {
            return timerFires(fire, actor);
        }
        Run run = (Run) handover;
        if (execution.isExternal(run)) {
            return exchangeEnds(run);
        }
        return switch (run.kind()) {
            case START -> actor + " starts";
            case DEATH_WATCH -> actor + " learns that a child or a watched actor has stopped";
            case SUPERVISION -> actor + " learns that a child has failed";
            case RESUME_AT -> run.resumesAt().equals(Deviations.AFTER_SEND) ? "" : actor + " resumes";
            default -> "";
        };
    }

    private String messageArrives(Deliver deliver, String actor) {
        if (SessionPlan.parse(deliver.message().text()).isPresent()) {
            return "";
        }
        String text = Excerpt.of(fields.shorten(plain(examined(deliver.message().text()))), MAX_RECEIVED_LENGTH);
        if (text.equals("AsyncInput")) {
            return "";
        }
        return actor + " gets " + text + fromSender(deliver, actor, text);
    }

    /** Returns the words that name the sender of a message, or an empty string if they would say nothing. */
    private String fromSender(Deliver deliver, String receiver, String text) {
        AnnotatedExecution.Creation origin = execution.origin(deliver);
        boolean isFromGuardian = deliver.message().from().endsWith("/user") && origin.step() >= 0;
        String from = execution.name(isFromGuardian ? execution.owner(origin.step()) : deliver.message().from());
        boolean isSnapshot = from.endsWith(JOURNAL) && text.contains("Snapshot");
        boolean isFromLocalLibrary =
                from.equals(Event.nodeOf(deliver.owner())) && origin.site().location().isEmpty() && runsApplication();
        if (from.equals(receiver) || isSnapshot || isFromLocalLibrary) {
            return "";
        }
        return from.endsWith("/ask") ? " in reply to its ask" : " from " + from;
    }

    private String timerFires(Fire fire, String actor) {
        AnnotatedExecution.Creation origin = execution.origin(fire);
        String delay = duration(origin.delayNanos());
        return switch (fire.kind()) {
            case MAIN, TIME_LIMIT -> "";
            case SHUTDOWN -> actor + " begins to shut down";
            case WAKE_UP -> wakesUp(origin, actor);
            case ASK_TIMEOUT ->
                (fire.owner().endsWith("/ask") ? "" : "an ask by ") + actor + " times out after " + delay;
            case RECEIVE_TIMEOUT -> actor + " gets its receive timeout of " + delay;
            default -> {
                // The name of a generated class, such as a lambda's, says nothing.
                String timer = fire.timer().contains("$$") ? "a timer" : "its timer " + brief(fire.timer());
                yield actor + " gets " + timer + " after " + delay;
            }
        };
    }

    private static String wakesUp(AnnotatedExecution.Creation wait, String actor) {
        String callee = wait.site().callee();
        if (wait.delayNanos() < StepEffects.MOMENT_NANOS && callee.matches("getRef|ref")) {
            return "";
        }
        String where = callee.isEmpty() ? "" : " in " + callee;
        return actor + " resumes after waiting " + duration(wait.delayNanos()) + where;
    }

    /** Returns the effect that starts an exchange with a journal, a database or a service. */
    static Clause exchangeBegins(Run run) {
        String label = Excerpt.ofValue(run.task());
        if (run.owner().endsWith(JOURNAL)) {
            return Clause.of("begins to %s", label);
        }
        if (run.kind() == TaskKind.CALLBACK) {
            return Clause.of("calls %s", run.kind().subject(label));
        }
        return Clause.of(run.kind() == TaskKind.SQL ? Type.SQL_REQUEST : Type.SERVICE_REQUEST, "sends \"%s\"", label);
    }

    private String exchangeEnds(Run run) {
        String label = Excerpt.ofValue(run.task());
        if (run.owner().endsWith(JOURNAL)) {
            return run.kind() == TaskKind.PERSIST ? execution.name(run.owner()) + " stores " + run.kind().subject(label)
                    : "the request to " + label + " arrives";
        }
        return run.kind() == TaskKind.CALLBACK
                ? execution.name(run.owner()) + " gets the result of " + run.kind().subject(label)
                : '"' + label + "\" arrives";
    }
}
