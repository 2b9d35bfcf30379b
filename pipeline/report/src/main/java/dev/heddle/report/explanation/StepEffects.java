package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.trace.ExecutionRecord.Message;
import dev.heddle.harness.run.trace.NodeChange;
import dev.heddle.harness.run.trace.NodeState.DiskUse;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Clause.Type;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import dev.heddle.harness.world.thread.TestNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The effects of each step: the actions that matter to a reader, such as sends and writes, each as a clause. */
final class StepEffects {
    /** The shortest wait that an explanation mentions. Libraries poll at shorter intervals. */
    static final long MOMENT_NANOS = 15_000_000;

    private static final int MOMENT_STEPS = 1_000;
    private static final String SETTING_TIMER = "(start|schedule|set).*";
    static final Pattern SENDING = Pattern.compile("tell|\\$bang|forward|ask.*|\\$qmark.*");

    private final AnnotatedExecution execution;
    private final Violation violation;
    private final int end;
    private final int firstIntervention;
    private final StatementLines statementLines;
    /** The actors of libraries, which are recognized by their internal messages. */
    private final Set<String> libraryActors;
    private final Variables variables = new Variables();
    private final Map<Integer, List<Message>> ended;
    private final Map<String, Integer> cancellations = new HashMap<>();
    /** The last expectation or completion with each id. */
    private final Map<String, Note> unmet = new HashMap<>();
    /** The last step in which each node goes down. Only the writes and syncs before that step matter. */
    private final Map<String, Integer> lastCrashes = new HashMap<>();

    /** The last step so far in which each sender has had each send as an effect. */
    private final Map<List<Object>, Integer> lastSends = new HashMap<>();

    StepEffects(AnnotatedExecution execution, Violation violation) {
        this.execution = execution;
        this.violation = violation;
        end = execution.end(violation);
        firstIntervention =
                IntStream.range(0, execution.size()).filter(execution::isIntervention).findFirst().orElse(0);
        statementLines = new StatementLines(execution);
        libraryActors = execution.record().messages().stream().filter(Message::internal).map(Message::delivery)
                .filter(sent -> sent instanceof Deliver || (sent instanceof Run run && run.kind() == TaskKind.START))
                .map(Handover::owner).filter(owner -> !execution.record().nodes().contains(owner))
                .collect(Collectors.toSet());
        ended = execution.record().messages().stream().collect(Collectors.groupingBy(message -> message.ended() - 1));
        for (int step = 0; step < execution.size(); step++) {
            NodeChange node = execution.step(step).node();
            if (node != null && !node.after().up()) {
                lastCrashes.put(node.node(), step);
            }
            for (Note note : execution.notes(step)) {
                if (step <= end && (note.kind() == Kind.EXPECTATION || note.kind() == Kind.COMPLETION)) {
                    unmet.put(note.about(), note);
                }
                if (note.clause().is(Type.CANCEL_TIMER)) {
                    cancellations.merge(note.value(), 1, Integer::sum);
                }
                if (note.kind() == Kind.READ || note.kind() == Kind.WRITE) {
                    String name = execution.step(step).nodeName();
                    variables.add(note, step, execution.task(step) < 0 ? execution.owner(step) : execution.task(step),
                            name + " " + lastCrashes.get(name));
                    boolean preempted = execution.step(step).output().resumption() != null;
                    if (note.kind() == Kind.WRITE && (preempted || note.about().startsWith(Note.THREAD_LOCAL))) {
                        variables.markChanged(note);
                    }
                }
            }
        }
    }

    /** Returns true if the application is the sender or receiver of a message, or the owner of a timer. */
    boolean isOwn(Handover handover) {
        if (execution.isExternal(handover)) {
            return true;
        }
        AnnotatedExecution.Traits traits = execution.traits(handover);
        boolean isOfLibrary = traits.internal() || traits.protocol() || libraryActors.contains(handover.owner());
        if (!isOfLibrary) {
            return true;
        }
        boolean isSentByApplication =
                handover instanceof Deliver && SENDING.matcher(execution.origin(handover).site().callee()).matches();
        return isSentByApplication && !handover.owner().matches(".*(deadLetterListener|log\\d+-\\w+)");
    }

    /** Returns the effects of a step, each with its final wording. Must be called for each step in turn. */
    List<Note> of(int step) {
        List<Note> effects = new ArrayList<>();
        String owner = execution.owner(step);
        String running = owner;
        StepRecord record = execution.step(step);
        Deque<Clause> replies = replies(step);
        for (Note note : inProgramOrder(execution.notes(step))) {
            if (note.about().equals(Note.REPLY) && !replies.isEmpty()) {
                effects.add(new Note(Kind.CHANGE, replies.remove(), "", note.site()));
            } else if (step == end && AnnotatedExecution.fails(note, violation)) {
                effects.add(new Note(Kind.LOSS, Clause.of("fails"), "",
                        new Note.Site(note.value().replaceFirst("[^@]*@?", ""), "")));
                return effects;
            }
            if (note.kind() == Kind.ACTOR && !(execution.event(step) instanceof Crash)) {
                running = note.about();
            }
            Note effect = effect(statementLines.located(variables.distinguished(note), step), step);
            if (effect != null) {
                String doer = note.kind() == Kind.CHANGE ? execution.step(step).nodeName() : running;
                effects.add(note.kind() == Kind.LOG ? effect : attributed(effect, doer, owner));
            }
        }
        if (effects.stream().anyMatch(effect -> effect.clause().is(Type.HTTP_RESPONSE))) {
            effects.removeIf(effect -> effect.clause().is(Type.SEND) && effect.value().startsWith("HTTP"));
        }
        effects.replaceAll(effect -> markedIfResent(effect, step));
        if (effects.stream().anyMatch(effect -> variables.usersOfKey(effect) > 1)) {
            effects.replaceAll(
                    effect -> variables.usersOfKey(effect) == 1 ? with(effect, Kind.LOG, effect.clause()) : effect);
        }
        effects.sort(Comparator.comparing(StepEffects::positionOf));
        replies.forEach(reply -> effects.add(plain(Kind.CHANGE, reply)));
        if (record.output().uncaught() != null) {
            effects.add(indexOfRestart(effects), uncaught(record.output().uncaught().exception(), step));
        }
        if (execution.isIntervention(step)) {
            addLosses(step, effects);
        }
        if (step <= lastCrashes.getOrDefault(record.nodeName(), -1) && record.node().before() != null
                && !execution.isOfServer(step)) {
            addDiskUse(record.node().before().disk(), record.node().after().disk(), effects);
        }
        if (effects.isEmpty() && execution.event(step) instanceof Deliver) {
            // A handler that seems to ignore its message has read the reason, or has changed some hidden state.
            Stream.of(Kind.READ, Kind.WRITE).flatMap(kind -> lastAccess(step, kind).stream())
                    .sorted(Comparator.comparingInt(execution.notes(step)::indexOf))
                    .forEach(access -> effects.add(variables.distinguished(access)));
        }
        return effects;
    }

    private Deque<Clause> replies(int step) {
        if (execution.isOfClient(step)) {
            return new ArrayDeque<>();
        }
        return execution.step(step).output().replies().stream()
                .map(reply -> Clause.of("replies to %s with %s", reply.client(), reply.text()))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Names the actor behind an effect, if that runs within the step of another. */
    private Note attributed(Note effect, String doer, String owner) {
        if (doer.equals(owner) || doer.equals(Event.nodeOf(owner))) {
            return effect;
        }
        String name = execution.name(doer);
        boolean hasSubject = effect.about().equals(name) || effect.clause().is(Type.CONSEQUENCE);
        if (hasSubject) {
            return effect;
        }
        return with(effect, effect.kind(), Clause.of(Type.CONSEQUENCE, "%s %s", name, effect.clause()));
    }

    /** The parts of a sentence. Within each, the effects stay in program order. */
    private enum Position {
        FIRST,
        MIDDLE,
        LAST
    }

    private static Position positionOf(Note effect) {
        if (effect.clause().is(Type.RECOVERY)) {
            return Position.FIRST;
        }
        return effect.clause().is(Type.UNMET) ? Position.LAST : Position.MIDDLE;
    }

    /** Returns the index of the restart that an exception has caused, or the end of the list if there is none. */
    private static int indexOfRestart(List<Note> effects) {
        int index = 0;
        while (index < effects.size() && !effects.get(index).clause().is(Type.RESTART)) {
            index++;
        }
        return index;
    }

    private Note uncaught(String exception, int step) {
        // The headline has the message of the last exception.
        String text = step != end ? exception : exception.replaceFirst("(?s):.*", "").replaceAll(".*\\.", "");
        Note.Site origin = execution.locationOfThrow(step);
        boolean isOfLibrary = origin.location().isEmpty() && !origin.callee().isEmpty();
        Clause place = isOfLibrary ? Clause.of(" in %s", origin.callee()) : Clause.NONE;
        return new Note(Kind.LOSS, Clause.of(Type.EXCEPTION, "throws %s%s", text, place), "", origin);
    }

    /** Says so if a library repeats a send after an error, before the application's call has returned. */
    private Note markedIfResent(Note effect, int step) {
        if (!effect.clause().is(Type.SEND) || effect.site().callee().isEmpty()) {
            return effect;
        }
        String sender = execution.owner(step);
        Integer earlier = lastSends.put(List.of(sender, effect), step);
        if (earlier == null) {
            return effect;
        }
        List<Note> since = IntStream.rangeClosed(earlier + 1, step).filter(one -> execution.owner(one).equals(sender))
                .mapToObj(execution::notes).flatMap(List::stream).filter(note -> !note.location().isEmpty()).toList();
        boolean staysInCall = since.stream().allMatch(note -> note.site().equals(effect.site()));
        if (!staysInCall || since.stream().noneMatch(note -> note.kind() == Kind.SETBACK)) {
            return effect;
        }
        return with(effect, Kind.EVENT, Clause.of("%s again, as the library retries within the same call to %s",
                effect.clause(), effect.site().callee()));
    }

    private Optional<Note> lastAccess(int step, Kind kind) {
        return execution.notes(step).stream()
                .filter(note -> note.kind() == kind && variables.changes(note) && note.clause().values().size() > 1)
                .filter(note -> kind == Kind.READ || !note.clause().is(Type.CALL)).reduce((earlier, later) -> later);
    }

    /** Moves each change of state to the last write at its line. Changes are detected only when a step ends. */
    private static List<Note> inProgramOrder(List<Note> notes) {
        List<Note> ordered = new ArrayList<>(notes);
        for (Note note : notes) {
            if (note.kind() != Kind.CHANGE || note.location().isEmpty()) {
                continue;
            }
            OptionalInt write = indexOfWrite(note, ordered);
            if (write.isPresent()) {
                Note change = ordered.remove(ordered.indexOf(note));
                ordered.add(write.getAsInt(), change);
            }
        }
        return ordered;
    }

    /** Returns the last write at the line of a change, preferably one to the changed field itself. */
    private static OptionalInt indexOfWrite(Note change, List<Note> notes) {
        int[] atLine = IntStream.range(0, notes.size())
                .filter(i -> notes.get(i).kind() == Kind.WRITE && notes.get(i).site().equals(change.site())).toArray();
        OptionalInt toField =
                IntStream.of(atLine).filter(i -> notes.get(i).about().contains(change.about() + "#")).max();
        return toField.isPresent() ? toField : IntStream.of(atLine).max();
    }

    private static Note plain(Kind kind, Clause clause) {
        return new Note(kind, clause, "", Note.Site.NONE);
    }

    private static Note with(Note note, Kind kind, Clause clause) {
        return new Note(kind, clause, note.about(), note.site());
    }

    /** Returns a note as an effect, with its final kind and wording, or null if it is not worth telling. */
    private Note effect(Note note, int step) {
        if (isRedundant(note, step)) {
            return null;
        }
        if (isLateReplyToAsk(note, step)) {
            return with(note, Kind.LOSS, Clause.of(Type.DEAD_LETTER, "has already ended, so %s is lost", note.value()));
        }
        if (note.clause().is(Type.CANCEL_TIMER) && execution.has(step, Kind.CHANGE)) {
            // The change of state is the main effect, and the cancellation is probably part of it.
            return with(note, Kind.ACTION, note.clause());
        }
        if (note.clause().is(Type.UNSTASH)) {
            // The effects of the message matter more.
            return with(note, Kind.CREATION, note.clause());
        }
        return switch (note.kind()) {
            case LOSS -> note.about().equals(LogLine.DISK)
                    ? with(note, Kind.LOSS, Clause.of(Type.CONSEQUENCE, "%s", note.clause()))
                    : note;
            case SETBACK, CHANGE, EVENT, ACTION -> withoutRepeatedRequest(note, step);
            case EXPECTATION -> isUnmet(note, step) ? with(note, Kind.LOSS, Clause.of(Type.UNMET, "%s", note.clause()))
                    : null;
            case CREATION -> creation(note, step);
            case WRITE -> write(note, step);
            case READ -> isRelevantRead(note, step) ? note : null;
            case LOG -> logLine(note, step);
            case WAIT -> waiting(note, step);
            default -> null;
        };
    }

    private boolean isLateReplyToAsk(Note note, int step) {
        if (!note.clause().is(Type.DEAD_LETTER) || !execution.owner(step).endsWith("/ask")) {
            return false;
        }
        return note.clause().values().contains(execution.owner(step)) || isAboutOwnMessage(note, step);
    }

    /** Returns true if a note is about the message that its step handles. */
    private boolean isAboutOwnMessage(Note note, int step) {
        return execution.event(step) instanceof Deliver got && got.message().text().equals(note.value());
    }

    /** Removes the request from an HTTP response, if the step's sentence has just named it. */
    private Note withoutRepeatedRequest(Note note, int step) {
        if (!note.clause().is(Type.HTTP_RESPONSE) || !isAboutOwnMessage(note, step)) {
            return note;
        }
        return with(note, note.kind(),
                new Clause(Type.HTTP_RESPONSE, "responds with HTTP %s%s", note.clause().arguments().subList(1, 3)));
    }

    private Note write(Note note, int step) {
        if (!isRelevantWrite(note, step)) {
            return null;
        }
        return variables.changes(note) ? note : with(note, Kind.LOG, note.clause());
    }

    private boolean isRelevantRead(Note read, int step) {
        if (read.about().startsWith(Note.TABLE)) {
            return true;
        }
        return variables.isShared(read) && variables.changes(read) && !execution.has(step, Kind.CHANGE);
    }

    private Note logLine(Note line, int step) {
        if (LibraryLog.isNoise(line) || isStartupOfLibrary(line, step)) {
            return null;
        }
        Kind kind = LibraryLog.isWarning(line) ? Kind.EVENT : Kind.LOG;
        return with(line, kind, Clause.of(Type.LOG, "logs \"%s\"", LibraryLog.excerpt(line)));
    }

    private Note waiting(Note wait, int step) {
        if (wait.location().isEmpty() || isImplied(wait, step)) {
            return null;
        }
        return wait.clause().isEmpty() ? with(wait, Kind.WAIT, Clause.of("waits in %s", wait.site().callee())) : wait;
    }

    private boolean isStartupOfLibrary(Note line, int step) {
        boolean isStartup = step < firstIntervention || execution.isOfMainThread(step);
        return LibraryLog.isOfLibrary(line) && (isStartup || LibraryLog.announcesStart(line))
                && !isReasonForExit(line, step);
    }

    /** Returns true for the last line that a process logs before it exits with an error status. */
    private boolean isReasonForExit(Note line, int step) {
        Note lastLine = null;
        for (Note note : execution.notes(step)) {
            if (note.clause().is(Type.FAILED_EXIT)) {
                return line.equals(lastLine);
            }
            if (note.kind() == Kind.LOG && !LibraryLog.isNoise(note)) {
                lastLine = note;
            }
        }
        return false;
    }

    /** Returns true for an expectation that is not met, despite a recovery phase or at least a second of time. */
    private boolean isUnmet(Note note, int step) {
        if (note.kind() != Kind.EXPECTATION || unmet.get(note.about()) != note || !execution.isComplete()) {
            return false;
        }
        // A test checks its stream as soon as that has ended, so no time need pass.
        if (note.clause().is(Type.BUFFERED) && Event.nodeOf(execution.owner(step)).equals(TestNode.NAME)) {
            return true;
        }
        long nanos = execution.step(step).nanos();
        return nanos == Event.UNTIMED ? !execution.step(end).chosen()
                : execution.step(end).nanos() - nanos >= TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns true for a note that duplicates a fault, change or send in the same step. */
    private boolean isRedundant(Note note, int step) {
        return switch (note.clause().type()) {
            case STOP ->
                note.location().isEmpty() && (execution.isIntervention(step) || execution.has(step, Kind.CHANGE));
            case CALL -> note.location().isEmpty() && !execution.isOfClient(step);
            // Resetting a timer means nothing if there is no clock, or if it is routine, as for a heartbeat.
            case CANCEL_TIMER -> (execution.step(step).nanos() == Event.UNTIMED
                    || cancellations.get(note.value()) >= Relevance.ROUTINE)
                    && execution.step(step).output().sent().stream().anyMatch(Fire.class::isInstance);
            // Only a message that keeps coming can keep a receive timeout from firing.
            case RESET_TIMEOUT -> !execution.runsApplication(step) || !execution.isRoutine(execution.event(step));
            case DEAD_LETTER -> execution.event(step) instanceof Crash;
            // Deadlines and backoffs matter only if they leave their request without a reply.
            case LIBRARY_TIMER -> execution.request(step).hasReply();
            case REPLY -> execution.owner(step).endsWith("/ask") || execution.step(step).output().sent().stream()
                    .anyMatch(sent -> sent.owner().endsWith("/ask"));
            case FILE_WRITE -> execution.notes(step).stream()
                    .anyMatch(line -> line.kind() == Kind.LOG && line.site().equals(note.site()));
            default -> note.kind() == Kind.LOG && execution.owner(step).matches(".*/log\\d+-[\\w$]+")
                    && execution.event(step).delivery() instanceof Deliver deliver
                    && (deliver.message().text().contains("InitializeLogger")
                            || deliver.message().from().endsWith("deadLetterListener"));
        };
    }

    /** Returns true for a plain wait that is already reported as endless, or that is brief and needs no signal. */
    private boolean isImplied(Note wait, int step) {
        if (!wait.clause().isEmpty()) {
            return false;
        }
        if (execution.notes(step).stream().anyMatch(other -> isUnmet(other, step))) {
            return true;
        }
        boolean needsSignal = wait.site().callee().matches("Object.wait|await");
        return !needsSignal && endsSoon(step);
    }

    /** Returns true if the code that waits in a step resumes a moment later. */
    private boolean endsSoon(int step) {
        return IntStream.range(step + 1, Math.min(execution.size(), step + MOMENT_STEPS))
                .takeWhile(later -> execution.step(later).nanos() - execution.step(step).nanos() < MOMENT_NANOS)
                .anyMatch(later -> execution.owner(later).equals(execution.owner(step))
                        && endsWait(execution.event(later)));
    }

    private static boolean endsWait(Event event) {
        Event handled = event instanceof Arrive arrive ? arrive.handover() : event;
        return (handled instanceof Run run && run.kind() == TaskKind.RESUME)
                || (handled instanceof Fire fire && fire.kind() == TimerKind.WAKE_UP);
    }

    /** Returns false for a write that no other step sees, or that its actor's visible state already reflects. */
    private boolean isRelevantWrite(Note write, int step) {
        if (execution.has(step, Kind.CHANGE)) {
            return false;
        }
        if (variables.isShared(write)) {
            return true;
        }
        NodeChange node = execution.step(step).node();
        boolean hasVisibleState =
                node != null && node.node().equals(execution.owner(step)) && !node.after().fields().isEmpty();
        return !hasVisibleState && !execution.isOfClient(step) && variables.isReused(write);
    }

    /** Returns the effect of creating a message, timer or task, or null if it is not worth telling. */
    private Note creation(Note note, int step) {
        boolean isFromOutside = execution.event(step) instanceof Command || execution.step(step).node() == null;
        if (isFromOutside || execution.owner(step).endsWith(Sentences.JOURNAL)) {
            return null;
        }
        Message message = execution.record().messages().get(Integer.parseInt(note.about()));
        Handover created = message.delivery();
        if (created instanceof Run run && run.resumesAt() != null) {
            return preemption(note, message, run.resumesAt());
        }
        if (created instanceof Deliver deliver) {
            return send(note, message, deliver);
        }
        if (execution.isExternal(created)) {
            Run exchange = (Run) created;
            // The database's response is created on the caller's thread, but is not the caller's effect.
            return exchange.kind() == TaskKind.SQL_RESULT ? null
                    : with(note, Kind.ACTION, Sentences.exchangeBegins(exchange));
        }
        if (note.location().isEmpty()) {
            return null;
        }
        return created instanceof Fire fire ? newTimer(note, message, fire) : newTask(note, message, (Run) created);
    }

    private Note preemption(Note note, Message resumption, String resumesAt) {
        if (Depth.of(resumesAt) != Depth.APPLICATION) {
            String place = execution.libraryStack(resumption.sent() - 1).orElse(Depth.source(resumesAt));
            return new Note(Kind.EVENT, Clause.of(Type.PREEMPTION, "is preempted inside %s", place), "", note.site());
        }
        if (resumesAt.equals(Deviations.AFTER_SEND)) {
            return null;
        }
        return new Note(Kind.EVENT, Clause.of(Type.PREEMPTION, "is preempted"), "", new Note.Site(resumesAt, ""));
    }

    private Note send(Note note, Message message, Deliver deliver) {
        boolean isPassedOn = execution.origin(deliver).step() + 1 != message.sent();
        if (isPassedOn || !isOwn(deliver)) {
            return null;
        }
        String receiver = execution.name(deliver.owner());
        boolean isToItself = deliver.owner().equals(deliver.message().from()) && execution.task(message.sent() - 1) < 0;
        Object shown = isToItself ? Clause.of("itself") : ShortForms.describingAsks(receiver);
        boolean isLost = message.ended() == message.sent() && !isLocal(deliver);
        if (isLost) {
            shown = Clause.of("%s (lost in transit)", shown);
        }
        Clause send = Clause.send(ShortForms.brief(deliver.message().text()), shown);
        return new Note(Kind.ACTION, send, receiver, note.site());
    }

    private Note newTimer(Note note, Message timer, Fire fire) {
        boolean hasEnded = timer.ended() > 0;
        if (!hasEnded || !note.site().callee().matches(SETTING_TIMER) || !endMatters(fire, timer.ended() - 1)) {
            return null;
        }
        String delay = ShortForms.duration(note.nanos());
        return with(note, Kind.WAIT, Clause.of(Type.SET_TIMER, "sets the timer %s to fire in %s", fire.timer(), delay));
    }

    /** Returns true if a timer fires in a step, is lost for good, or is cancelled in a way that is told. */
    private boolean endMatters(Fire timer, int step) {
        if (timer.equals(execution.event(step))) {
            return true;
        }
        if (execution.event(step) instanceof Crash && isForgotten(timer, step)) {
            return true;
        }
        return execution.notes(step).stream()
                .anyMatch(note -> note.clause().is(Type.CANCEL_TIMER) && !isRedundant(note, step));
    }

    private Note newTask(Note note, Message message, Run task) {
        if (task.kind() == TaskKind.START && ShortForms.isMachinery(task) && note.site().callee().startsWith("run")) {
            return with(note, Kind.CREATION,
                    Clause.of(Type.STREAM_START, "starts the stream %s", ShortForms.uniqueName(task.owner())));
        }
        boolean mayRunApplication = message.ended() == 0 || execution.runsApplication(message.ended() - 1);
        if (!isOwn(task) || !mayRunApplication) {
            return null;
        }
        return switch (task.kind()) {
            case FUTURE -> with(note, Kind.CREATION, Clause.of("starts %s", execution.nameOfTask(task)));
            case START -> with(note, Kind.CREATION, Clause.of("starts %s", execution.name(task.owner())));
            case RESUME -> wakeUp(note, message, task);
            default -> null;
        };
    }

    private Note wakeUp(Note note, Message message, Run task) {
        boolean isImpliedByCall = note.site().callee().matches(SENDING + "|shutdown.*|close|interrupt|Object.notify.*");
        if (isImpliedByCall || ShortForms.isMachinery(task)) {
            return null;
        }
        boolean isOnSameNode = Event.nodeOf(task.owner()).equals(execution.step(message.sent() - 1).nodeName());
        return isOnSameNode ? with(note, Kind.CREATION, Clause.of("wakes %s", execution.name(task.owner()))) : null;
    }

    static boolean isLocal(Deliver deliver) {
        return Event.nodeOf(deliver.message().from()).equals(deliver.message().receivingNode());
    }

    private static void addDiskUse(DiskUse before, DiskUse after, List<Note> effects) {
        if (after.written() > before.written()) {
            effects.add(plain(Kind.ACTION, Clause.of(
                    after.synced() == after.written() ? "writes %s with fsync" : "writes %s without fsync",
                    records(after.written() - before.written()))));
        } else if (after.synced() > before.synced()) {
            effects.add(plain(Kind.ACTION, Clause.of("syncs %s", records(after.synced() - before.synced()))));
        }
    }

    /** Adds the messages and records lost to a fault. */
    private void addLosses(int step, List<Note> effects) {
        ended.getOrDefault(step, List.of()).stream().map(Message::delivery)
                .filter(lost -> isOwn(lost) && !lost.equals(execution.event(step).delivery()))
                .map(lost -> loss(lost, step)).filter(Objects::nonNull).limit(2)
                .forEach(loss -> effects.add(plain(Kind.EVENT, loss)));
        NodeChange node = execution.step(step).node();
        boolean goesDown = node != null && node.before() != null && !node.after().up();
        if (!goesDown) {
            return;
        }
        int records = node.before().disk().written() - node.after().disk().written();
        if (records > 0) {
            effects.add(plain(Kind.LOSS, Clause.of("loses %s that it had not synced", records(records))));
        }
    }

    /**
     * Returns a clause describing the loss of a message, timer or task in a step, or null if it is not worth reporting.
     */
    private Clause loss(Handover lost, int step) {
        if (lost instanceof Deliver deliver) {
            return Clause.of(Type.CONSEQUENCE, "%s is lost", deliver.message().words(ShortForms::brief));
        }
        if (lost instanceof Fire fire && isForgotten(fire, step)) {
            return Clause.of(Type.CONSEQUENCE, "the timer %s is lost and never set again", fire.timer());
        }
        return execution.isExternal(lost) ? Clause.of(Type.CONSEQUENCE, "\"%s\" is lost", ((Run) lost).task())
                : null;
    }

    private static Clause records(int count) {
        return Clause.of(Quantity.of(count, "record"));
    }

    /** Returns true if the owner of a timer runs after a crash, but never sets another timer. */
    private boolean isForgotten(Fire timer, int crash) {
        return execution.origin(timer).site().callee().matches(SETTING_TIMER)
                && IntStream.range(crash + 1, execution.size()).mapToObj(execution::owner)
                        .anyMatch(timer.owner()::equals)
                && execution.record().messages().stream().filter(later -> later.sent() > crash).map(Message::delivery)
                        .noneMatch(later -> later instanceof Fire && later.owner().equals(timer.owner())
                                && execution.origin(later).site().callee().matches(SETTING_TIMER));
    }
}
