package dev.heddle.report.explanation;

import static dev.heddle.report.explanation.ShortForms.brief;
import static dev.heddle.report.explanation.ShortForms.duration;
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
final class Sentences {
    /** The weights of a step in application code, and of a library step. */
    static final double OWN = 1;
    static final double MINOR = 0.5;
    /** The weight of a step that is shown only if it decides the outcome. */
    static final double FAINT = 0.01;
    static final double SILENT = 0;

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
    record Sentence(String actor, String opening, String text, String location, double weight, List<Note> effects) {
        static final Sentence NONE = new Sentence("", "", "", "", SILENT, List.of());

        /** Returns true if the location is that of an effect, rather than some line that the step reaches. */
        boolean isLocated() {
            return !location.isEmpty() && effects.stream().map(Note::location).anyMatch(location::equals);
        }
    }

    Sentences(AnnotatedExecution execution, Violation violation) {
        this.execution = execution;
        effects = new StepEffects(execution, violation);
        visits = IntStream.range(0, execution.size()).boxed().flatMap(this::locations)
                .collect(Collectors.groupingBy(location -> location, Collectors.counting()));
        fields = new MessageFields(execution.record().messages().stream().map(ExecutionRecord.Message::delivery)
                .filter(sent -> sent instanceof Deliver && !execution.traits(sent).internal())
                .map(sent -> ((Deliver) sent).message().text()), violation.evidence());
        IntStream.range(0, execution.size()).forEach(step -> all.add(describe(step)));
        end = execution.end(violation);
        steps().filter(step -> step <= end).boxed().collect(Collectors.groupingBy(this::template))
                .values().forEach(group -> group.forEach(step -> alike.put(step, group)));
    }

    /** Returns a key that is equal for similar steps. The numbers in the names of nodes count. */
    private List<Object> template(int step) {
        String text = texts.getOrDefault(step, "");
        return List.of(isAbsence(step), ShortForms.template(text), execution.record().nodes().stream()
                .filter(text::contains).sorted(Comparator.comparing(text::indexOf)).toList());
    }

    AnnotatedExecution execution() {
        return execution;
    }

    Sentence of(int step) {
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
    Stream<String> values(int step) {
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
        Stream<Note> last = of(end).effects.stream().filter(execution::isRead);
        return !execution.isRead(change) || Keys.mayOverlap(withoutParties(Keys.in(change.clause().values().stream())),
                withoutParties(Keys.in(last.flatMap(effect -> effect.clause().values().stream()))));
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
    void mergeAutocommits(SortedSet<Integer> told) {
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
    boolean endsTransaction(int step) {
        return values(step).anyMatch(value -> value.matches("(?i)\"?(commit|rollback)\"?"));
    }

    /** Returns true if something is lost, refused, cancelled or left unfinished in a step. */
    boolean isAbsence(int step) {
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
        Event event = namesOccasion.get(step) ? EventShape.handover(execution.event(step)) : null;
        return event instanceof Deliver deliver ? plain(deliver.message().text())
                : event instanceof Fire fire ? fire.timer()
                        : event instanceof Run run && execution.isExternal(run) ? run.task() : "";
    }

    private Sentence describe(int step) {
        Event event = execution.event(step);
        List<Note> done = effects.of(step);
        String rarest = rarestLocation(step);
        double weight = weight(step, done, !rarest.isEmpty());
        if (weight == SILENT) {
            return Sentence.NONE;
        }
        Handover handover = event instanceof Arrive arrive && !done.isEmpty() ? arrive.handover()
                : event instanceof Handover own ? own : null;
        // Attribute a view or connection change to the node, because the library actor that made it means nothing to
        // the reader.
        boolean ofNode = handover != null && !effects.isOwn(handover) && (isMachinery(handover)
                || rarest.isEmpty() && execution.has(step, Kind.CHANGE) && !execution.traits(handover).protocol())
                || handover != null && execution.isOfServer(step);
        String owner = execution.owner(step);
        String actor = ofNode && rarest.isEmpty() && done.stream().allMatch(effect -> effect.location().isEmpty())
                && !owner.startsWith(TestNode.NAME + "/")
                        ? Event.nodeOf(owner)
                        : execution.prefix(step) + ShortForms.describingAsks(execution.name(owner));
        if (ofNode && done.size() == 1 && done.get(0).kind() == Kind.CHANGE && !done.get(0).about().isEmpty()) {
            continueBurst(step, actor, done);
        }
        String opening = "";
        if (handover == null) {
            opening = happeningIn(step);
        } else if (!ofNode) {
            opening = occasion(handover, actor);
        }
        if (handover instanceof Run run && execution.has(step, Kind.FAILED_CALL)) {
            opening = '"' + (run.kind() == TaskKind.CALLBACK ? run.kind().subject(run.task()) : run.task())
                    + "\" fails in transit";
        } else if (handover instanceof Deliver lost && execution.has(step, Kind.FAILED_CALL)) {
            opening = execution.name(lost.owner()) + " never reads the "
                    + (lost.message().text().matches("[A-Z]+ /.*") ? "request " : "") + lost.message().text();
        } else if (handover instanceof Deliver reply && reply.message().from().endsWith(JOURNAL)
                && (execution.has(step, Kind.SETBACK) || done.isEmpty() && rarest.isEmpty())) {
            // A journal's failure has the same text as its confirmation, and its other replies say nothing.
            opening = "";
        } else if (handover instanceof Deliver late && late.owner().endsWith("/ask") && done.size() == 1
                && done.get(0).clause().is(Type.DEAD_LETTER)) {
            opening = "";
        } else if (handover instanceof Fire && done.stream().anyMatch(effect -> effect.clause().is(Type.TIMEOUT))) {
            opening = "";
        }
        namesOccasion.set(step, !opening.isEmpty());
        // A thread runs until it blocks, which can be much more work than a message causes.
        int room = EffectWords.MAX_EFFECTS * (handover instanceof Run ? 2 : 1);
        List<Note> kept = EffectWords.kept(done, room);
        String location = kept.stream().min(Comparator.comparing(Note::kind)).map(Note::location)
                .filter(known -> !known.isEmpty()).orElse(rarest.isEmpty() && handover instanceof Fire
                        ? execution.origin(handover).site().location() : rarest);
        boolean cutShort = event instanceof CrashPoint && done.stream().anyMatch(effect -> effect.kind() != Kind.LOSS);
        String text = plain(cutShort ? opening + "; in that step, " + EffectWords.join(actor, "", kept, location)
                : EffectWords.join(actor, opening, kept, location)) + EffectWords.omission(done, room);
        texts.put(step, kept.size() < 2 ? text : plain(EffectWords.join(actor, opening,
                kept.stream().filter(effect -> effect.kind() != Kind.WAIT).toList(), location)));
        boolean saysNothing =
                done.isEmpty() && (opening.isEmpty() || handover instanceof Run run && run.kind() == TaskKind.START);
        return new Sentence(actor, handover instanceof Deliver && !opening.isEmpty() ? plain(opening) : text, text,
                location, saysNothing ? FAINT : weight, done);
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
        return locations(step).min(Comparator.comparing((String location) -> -rarity.get(EffectWords.file(location)))
                .thenComparing(visits::get)).orElse("");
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
        AnnotatedExecution.Creation origin = execution.origin(event);
        boolean own = EventShape.handover(event) != null && effects.isOwn(EventShape.handover(event));
        if (event instanceof Deliver && execution.has(step, Kind.FAILED_CALL)) {
            return OWN;
        } else if (!(event instanceof Deliver) && execution.callsService(step) && !execution.isIntervention(step)
                && done.stream().allMatch(effect -> effect.kind() == Kind.WAIT || effect.kind() == Kind.CREATION)) {
            return SILENT;
        } else if (onlyCarriesSql(step, done) || !runsApplication && onlyForwards(step, done)) {
            return FAINT;
        } else if (execution.isIntervention(step)
                || done.stream().anyMatch(effect -> effect.kind().compareTo(Kind.LOG) < 0)) {
            boolean onlyWarns = event instanceof Handover && !own && done.stream().allMatch(EffectWords::isLog);
            return event instanceof Boot || onlyWarns ? MINOR : OWN;
        } else if (execution.isOfServer(step) || onlyPolls(step, done)) {
            return SILENT;
        } else if (done.isEmpty() && TestNode.isTestThread(execution.owner(step)) && execution.task(step) < 0
                && origin.delayNanos() < StepEffects.MOMENT_NANOS) {
            return runsApplication ? FAINT : SILENT;
        } else if (event instanceof Deliver) {
            boolean unusual = origin.traits().protocol() && !execution.isRoutine(event);
            boolean onlyArrives = done.isEmpty() && !runsApplication && isMachinery((Deliver) event);
            return own ? onlyArrives ? MINOR : OWN : unusual || runsApplication || !done.isEmpty() ? MINOR : SILENT;
        } else if (event instanceof Fire fire) {
            boolean placed = runsApplication
                    || fire.kind() != TimerKind.TCP_RETRANSMISSION && !origin.site().callee().matches("|create|apply");
            boolean routine = execution.isRoutine(fire) || isMachinery(fire) || ROUTINE_TIMERS.contains(fire.kind())
                    || fire.kind() == TimerKind.OTHER && !placed && runsApplication();
            return own && (placed || execution.step(step).chosen()) ? OWN : routine && done.isEmpty() ? SILENT : MINOR;
        } else if (event instanceof Run run) {
            boolean resumesAtLine = run.resumesAt() != null && run.resumesAt().contains(":");
            return execution.isExternal(run) || resumesAtLine || runsApplication && run.kind() != TaskKind.START ? OWN
                    : !done.isEmpty() || runsApplication ? MINOR : own && run.kind() == TaskKind.START ? FAINT : SILENT;
        }
        return event instanceof Arrive && own && execution.step(step).chosen() ? OWN : SILENT;
    }

    /**
     * Returns true if a step only sends or delivers a statement or its result. The step that runs it is more
     * informative.
     */
    private boolean onlyCarriesSql(int step, List<Note> done) {
        return execution.event(step) instanceof Run run && !execution.has(step, Kind.FAILED_CALL)
                && done.stream().allMatch(effect -> effect.clause().is(Type.SQL_REQUEST))
                && (!done.isEmpty() || run.kind() == TaskKind.SQL || run.kind() == TaskKind.SQL_RESULT);
    }

    /** Returns true if a library's step only passes on a message of the application. */
    private boolean onlyForwards(int step, List<Note> done) {
        boolean answers = execution.event(step) instanceof Deliver got && effects.isOwn(got) && done.stream().anyMatch(
                sent -> sent.clause().is(Type.SEND) && !got.message().text().contains(EventShape.kind(sent.value())));
        return !answers && !visits.isEmpty() && !execution.step(step).chosen()
                && !execution.isExternal(execution.event(step))
                && done.stream().allMatch(effect -> effect.clause().is(Type.SEND) && effect.kind() == Kind.ACTION)
                && (!done.isEmpty()
                        || execution.owner(step).endsWith("/ask") && execution.event(step) instanceof Deliver);
    }

    /** Returns true if a step does nothing but poll in a busy loop. */
    private boolean onlyPolls(int step, List<Note> done) {
        return execution.has(step, Kind.WAIT) && done.stream().allMatch(effect -> effect.kind() == Kind.WAIT)
                && visits.getOrDefault(rarestLocation(step), 0L) > POLLING_VISITS;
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
            return Optional.of("'" + brief(plain(message.text())) + "' from " + Event.nodeOf(message.from()) + " to "
                    + message.receivingNode());
        }
        if (hit instanceof Run run) {
            String label = run.kind() == TaskKind.CALLBACK ? run.kind().subject(run.task()) : run.task();
            String ends = Stream.concat(fault.nodes().stream(), Stream.of(Event.nodeOf(run.owner()))).distinct()
                    .collect(Collectors.joining(" to "));
            return Optional.of("'" + Excerpt.ofValue(label) + "' from " + ends);
        }
        return Optional.empty();
    }

    /** Describes a command, a fault or another event that no actor handles. */
    String happening(Event event) {
        if (event instanceof Command command && !command.startsSession()) {
            return command.client() + " sends " + command.text() + " to " + command.node();
        } else if (event instanceof Handover handover) {
            return Optional.of(occasion(handover, execution.name(handover.owner()))).filter(words -> !words.isEmpty())
                    .orElse(execution.name(handover.owner()) + " runs");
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
        AnnotatedExecution.Creation origin = execution.origin(handover);
        if (handover instanceof Deliver deliver) {
            String from = execution.name(deliver.message().from().endsWith("/user") && origin.step() >= 0
                    ? execution.owner(origin.step())
                    : deliver.message().from());
            if (SessionPlan.parse(deliver.message().text()).isPresent()) {
                return "";
            }
            String text = Excerpt.of(fields.shorten(plain(deliver.message().text())), MAX_RECEIVED_LENGTH);
            return text.equals("AsyncInput") ? "" : actor + " gets " + text
                    + (from.equals(actor) || from.endsWith(JOURNAL) && text.contains("Snapshot")
                            || from.equals(Event.nodeOf(deliver.owner())) && origin.site().location().isEmpty()
                                    && runsApplication() ? ""
                                            : from.endsWith("/ask") ? " in reply to its ask" : " from " + from);
        } else if (handover instanceof Fire fire) {
            String delay = duration(origin.delayNanos());
            return switch (fire.kind()) {
                case MAIN, TIME_LIMIT -> "";
                case SHUTDOWN -> actor + " begins to shut down";
                case WAKE_UP ->
                    origin.delayNanos() < StepEffects.MOMENT_NANOS && origin.site().callee().matches("getRef|ref")
                            ? "" : actor + " resumes after waiting " + delay
                                    + (origin.site().callee().isEmpty() ? "" : " in " + origin.site().callee());
                case ASK_TIMEOUT ->
                    (fire.owner().endsWith("/ask") ? "" : "an ask by ") + actor + " times out after " + delay;
                case RECEIVE_TIMEOUT -> actor + " gets its receive timeout of " + delay;
                default ->
                    actor + (fire.timer().contains("$$") ? " gets a timer" : " gets its timer " + brief(fire.timer()))
                            + " after " + delay;
            };
        }
        Run run = (Run) handover;
        return execution.isExternal(run) ? exchangeEnds(run) : switch (run.kind()) {
            case START -> actor + " starts";
            case DEATH_WATCH -> actor + " learns that a child or a watched actor has stopped";
            case SUPERVISION -> actor + " learns that a child has failed";
            case RESUME_AT -> run.resumesAt().equals(Deviations.AFTER_SEND) ? "" : actor + " resumes";
            default -> "";
        };
    }

    /** Returns the effect that starts an exchange with a journal, a database or a service. */
    static Clause exchangeBegins(Run run) {
        String label = Excerpt.ofValue(run.task());
        if (run.owner().endsWith(JOURNAL)) {
            return Clause.of("begins to %s", label);
        }
        return run.kind() == TaskKind.CALLBACK ? Clause.of("calls %s", run.kind().subject(label))
                : Clause.of(run.kind() == TaskKind.SQL ? Type.SQL_REQUEST : Type.SERVICE_REQUEST, "sends \"%s\"",
                        label);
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
