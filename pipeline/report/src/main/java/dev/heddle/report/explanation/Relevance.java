package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The choice of the context for the {@link RequiredSteps}, by a weighted dynamic slice (Korel and Laski, 1988).
 *
 * <p>The slice starts from those steps, the absences, and the {@link Contrast} with a passing execution. Each step
 * passes a fraction of its relevance back to the steps that it depends on. A step outside the slice is never shown.
 */
final class Relevance {
    /** The number of similar steps from which they count as routine, like polls. */
    static final int ROUTINE = 12;
    /** The number of absences just before a violation that always count, and their maximum age. */
    private static final int LAST_ABSENCES = 2;
    private static final long RECENT_NANOS = 50_000_000;

    /** The fractions that a step passes to its sender, to the writer of a value, and to its actor's previous step. */
    private static final double OF_CAUSE = 0.88;
    private static final double OF_WRITER = 0.85;
    private static final double OF_PREDECESSOR = 0.7;

    /** The fractions that a fault passes to the work that it interrupts, and a command to the steps that it causes. */
    private static final double OF_VICTIM = 0.7;
    private static final double OF_CONSEQUENCE = 0.4;

    /** The fraction that a fault, a command or a difference gets of the more telling one beside it. */
    private static final double DECAY = 0.85;

    /** The level of a step that is shown even if it resembles another. */
    private static final double IMPORTANT = 3;
    /** The level of a step that changes a violating node, or handles the value that a violation is about. */
    private static final double INVOLVED = 1.5;
    /** The level of a write or a change that may have decided the violation. */
    private static final double POSSIBLE_CAUSE = 0.85;
    /** The level of a step that runs while another thread is preempted. */
    private static final double OVERTAKING = 0.7;
    private static final double BACKGROUND = 0.4;
    /** The lowest level that is shown. */
    private static final double THRESHOLD = 0.15;

    /** The factors by which a routine step, and a step of the startup, count less. */
    private static final double ROUTINE_WEIGHT = 0.4;
    private static final double SETUP_WEIGHT = 0.15;

    /** The largest divisors for the score of a step that resembles a shown step, or a shown absence. */
    private static final int MAX_PENALTY = 3;
    private static final int MAX_PENALTY_OF_ABSENCE = 12;

    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final double[] relevance;

    /** @param end the last step that can be shown */
    Relevance(Sentences sentences, int end) {
        this.sentences = sentences;
        execution = sentences.execution();
        relevance = new double[end + 1];
    }

    /** Adds a step whose causes matter. Ignores -1. */
    void addRoot(int step) {
        raise(step, 1);
    }

    void raise(int step, double value) {
        if (step >= 0 && step < relevance.length) {
            relevance[step] = Math.max(relevance[step], value);
        }
    }

    /** Adds the steps that the other execution lacks. The first ones count most, as later ones follow from them. */
    void addContrast(double[] novelty) {
        double value = 1;
        for (int step = 0; step < relevance.length; step++) {
            boolean newAbsence = novelty[step] == 1 && sentences.isAbsence(step);
            raise(step, novelty[step] * (BACKGROUND + value) * (newAbsence ? IMPORTANT : 1));
            if (novelty[step] == 1 && isOwn(step)) {
                value *= DECAY;
            }
        }
    }

    /** Adds the step of a violation, and the last absences that led to it. They count even if they are routine. */
    void addViolation(int step) {
        addRoot(step);
        execution.causes(step)
                .takeWhile(cause -> execution.step(step).nanos() - execution.step(cause).nanos() < RECENT_NANOS)
                .filter(sentences::isAbsence).limit(LAST_ABSENCES)
                .forEach(absence -> raise(absence, IMPORTANT / ROUTINE_WEIGHT));
    }

    /** Adds the steps that a command has caused, up to the first timer that repeats. */
    void follow(int command, double value) {
        BitSet caused = new BitSet();
        for (int step = command; step >= 0 && step < relevance.length; step++) {
            int cause = execution.cause(step);
            boolean isConsequence = cause >= 0 && caused.get(cause) && !execution.isRoutineTimer(step);
            if (step != command && !isConsequence) {
                continue;
            }
            caused.set(step);
            if (isOwn(step)) {
                raise(step, value);
            }
        }
    }

    private boolean isOwn(int step) {
        return sentences.of(step).weight() == Sentences.OWN;
    }

    /** Adds the commands, faults, preemptions, absences and late messages, and the work that each fault interrupts. */
    void addLandmarks() {
        addLandmarks(1);
    }

    /** Like {@link #addLandmarks()}. An absence that the passing execution has too is probably harmless. */
    void addLandmarksBesideContrast() {
        addLandmarks(BACKGROUND);
    }

    private void addLandmarks(double ofAbsence) {
        addInterventions();
        addOvertakingSteps();
        int firstFault =
                IntStream.range(0, relevance.length).filter(execution::isFault).findFirst().orElse(relevance.length);
        int endOfStartup = Math.min(firstCommand(), firstFault);
        for (int step = 0; step < relevance.length; step++) {
            if (execution.isOverdue(step) || isDuplicated(step)) {
                raise(step, IMPORTANT);
            }
            // Skip errors before the first command or fault, because the startup has recovered from them.
            boolean isOver = step < endOfStartup && !hasUnmetExpectation(step);
            if (isFirstAbsence(step) && !isOver) {
                raise(step, ofAbsence);
            }
        }
    }

    /** In a schedule that is not minimized, early commands and faults rarely matter, so the latest count most. */
    private void addInterventions() {
        double ofFault = IMPORTANT;
        double ofCommand = 1;
        Map<String, Double> ofVictim = new HashMap<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            if (execution.isFault(step)) {
                raise(step, ofFault);
                for (String node : execution.event(step).nodes()) {
                    ofVictim.put(node, ofFault * OF_VICTIM);
                }
                ofFault *= DECAY;
            } else if (execution.isIntervention(step) && ofCommand > THRESHOLD) {
                raise(step, ofCommand);
                follow(step, ofCommand * OF_CONSEQUENCE);
                ofCommand *= DECAY;
            } else if (isOwn(step) && sentences.alike(step).size() < ROUTINE) {
                raise(step, ofVictim.getOrDefault(execution.caller(step), 0.0));
                ofVictim.computeIfPresent(execution.caller(step), (node, value) -> Math.min(1, value) * DECAY);
            }
        }
    }

    /** Adds the steps from each preemption until its thread resumes. */
    private void addOvertakingSteps() {
        int preempted = relevance.length;
        for (int step = relevance.length - 1; step >= 0; step--) {
            if (execution.event(step) instanceof Run run && run.resumesAt() != null && run.resumesAt().contains(":")) {
                preempted = Math.min(preempted, execution.cause(step));
            }
            if (step >= preempted && !sentences.of(step).location().isEmpty()) {
                raise(step, OVERTAKING);
            }
        }
    }

    /** Returns true if the last step handles the same message as an earlier step of its actor. */
    private boolean isDuplicated(int step) {
        int last = relevance.length - 1;
        return execution.event(step) instanceof Deliver && !execution.isRoutine(execution.event(step))
                && !sentences.label(step).isEmpty() && sentences.label(step).equals(sentences.label(last))
                && execution.owner(step).equals(execution.owner(last));
    }

    /** Returns the step of the first command, or 0 if there is none. */
    private int firstCommand() {
        return IntStream.range(0, relevance.length).filter(step -> execution.event(step) instanceof Command)
                .findFirst().orElse(0);
    }

    private boolean hasUnmetExpectation(int step) {
        return sentences.of(step).effects().stream().anyMatch(effect -> effect.clause().is(Clause.Type.UNMET));
    }

    private boolean isFirstAbsence(int step) {
        return sentences.isAbsence(step) && sentences.alike(step).get(0) == step;
    }

    /** Adds the changes to the state that a violation shows, and the steps that handle the value it is about. */
    void addEvidence(Violation violation) {
        Predicate<String> isSubject =
                violation.evidence().subjects().stream().findFirst().map(Keys::mention).orElse(value -> false);
        Map<String, Integer> changes = new HashMap<>();
        Set<String> written = new HashSet<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            String node = execution.step(step).nodeName();
            for (Note effect : sentences.of(step).effects()) {
                if (effect.kind() == Kind.CHANGE && sentences.mayConcernViolation(effect)) {
                    int age = changes.merge(node + effect.about(), 1, Integer::sum);
                    raise(step, ofChange(step, effect, violation) / age);
                }
                // An assertion names no values, so the last write to any variable may have decided it.
                boolean isLastWrite = effect.kind() == Kind.WRITE && !written.contains(effect.about());
                if (isLastWrite && violation.evidence().values().isEmpty()) {
                    written.add(effect.about());
                    raise(step, POSSIBLE_CAUSE);
                }
                boolean handles = effect.kind() != Kind.READ && effect.clause().values().stream().anyMatch(isSubject);
                if (handles) {
                    raise(step, INVOLVED);
                }
            }
        }
    }

    private double ofChange(int step, Note change, Violation violation) {
        String node = execution.step(step).nodeName();
        boolean isGuilty = node != null && violation.nodes().contains(node);
        boolean isShown = execution.isShownBy(violation, change);
        if (isShown && (isGuilty || violation.nodes().isEmpty())) {
            return IMPORTANT;
        }
        if (isGuilty) {
            return INVOLVED;
        }
        return isShown || change.about().isEmpty() || execution.step(step).chosen() ? POSSIBLE_CAUSE : 0;
    }

    /** Passes the relevance of each step on to the earlier steps that it depends on. */
    void spread() {
        Map<String, List<Access>> readers = new HashMap<>();
        Map<String, Integer> successors = new HashMap<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            Sentences.Sentence sentence = sentences.of(step);
            for (Access write : accesses(step, Relevance::writes)) {
                passTo(write, readers.getOrDefault(write.variable, new ArrayList<>()));
            }
            if (sentence.weight() == Sentences.OWN) {
                Integer next = successors.put(sentence.actor(), step);
                if (next != null && sharesState(step, next)) {
                    raise(step, Math.min(1, relevance[next]) * OF_PREDECESSOR);
                }
            }
            double own = Math.min(1, relevance[step]);
            if (own * OF_WRITER >= THRESHOLD) {
                accesses(step, Relevance::dependsOnLastWrite)
                        .forEach(read -> readers.computeIfAbsent(read.variable, first -> new ArrayList<>()).add(read));
            }
            if (dependsOnCause(step)) {
                raise(execution.cause(step), sentence.weight() <= Sentences.FAINT ? own : own * OF_CAUSE);
            }
        }
    }

    /** @param keys the rows of a table or the entry of a collection, or none if they are unknown */
    private record Access(int step, String variable, Set<String> keys) {}

    /** Lets a write serve the later accesses that wait for one. Those to other rows or entries keep waiting. */
    private void passTo(Access write, List<Access> readers) {
        List<Access> served = readers.stream().filter(read -> Keys.mayOverlap(read.keys, write.keys)).toList();
        served.forEach(read -> raise(write.step, Math.min(1, relevance[read.step]) * OF_WRITER));
        readers.removeAll(served);
    }

    /** An actor keeps its state from one request to the next. A server's thread or connection does not. */
    private boolean sharesState(int step, int next) {
        ClientRequest request = execution.request(next);
        if (request == execution.request(step) || !sentences.runsApplication()) {
            return true;
        }
        boolean handlesMessage = execution.event(next) instanceof Deliver deliver
                && !deliver.message().text().matches("(?s)[A-Z]+ /.*");
        boolean isActor =
                handlesMessage || (execution.event(next) instanceof Fire fire && fire.kind() != TimerKind.WAKE_UP);
        boolean isBackground = request == ClientRequest.NONE && execution.request(step) == ClientRequest.NONE;
        boolean isOfApplication = !execution.isOfService(next) && !execution.isOfClient(next);
        return isBackground || (isActor && isOfApplication);
    }

    private boolean dependsOnCause(int step) {
        int cause = execution.cause(step);
        boolean isTick = execution.isRoutineTimer(step) && sentences.of(step).weight() < Sentences.OWN;
        // A client's request follows the reply to its last one, but does not depend on how that was served.
        boolean followsReply = cause >= 0 && execution.isOfClient(step) && !execution.isOfClient(cause)
                && execution.notes(step).stream().anyMatch(note -> note.clause().is(Clause.Type.REQUEST));
        return !isTick && !followsReply;
    }

    private List<Access> accesses(int step, Predicate<Note> wanted) {
        return execution.notes(step).stream().filter(note -> !note.about().isEmpty()).filter(wanted)
                .map(note -> new Access(step, note.about(), note.about().startsWith(Note.TABLE) ? sentences.keys(step)
                        : Set.copyOf(note.clause().subjects())))
                .distinct().toList();
    }

    /** The use of a file or a probe counts as a write, and as a read. */
    private static boolean writes(Note note) {
        return note.kind() == Kind.WRITE || note.kind() == Kind.ACTION;
    }

    /** A statement that writes to a table does not depend on the earlier ones. */
    private static boolean dependsOnLastWrite(Note note) {
        return note.about().startsWith(Note.TABLE) ? !writes(note) : writes(note) || note.kind() == Kind.READ;
    }

    /**
     * Adds the most relevant of the eligible steps to the required ones, until there are as many as wanted. Choosing a
     * step lowers the scores of those that are alike.
     */
    SortedSet<Integer> choose(SortedSet<Integer> required, int count, IntPredicate eligible) {
        int first = IntStream.range(0, relevance.length).filter(execution::isIntervention).findFirst().orElse(0);
        Map<Integer, Double> scores = new TreeMap<>(Comparator.reverseOrder());
        sentences.steps().filter(step -> step < relevance.length).filter(eligible)
                .filter(step -> !required.contains(step))
                .forEach(step -> scores.put(step, relevance[step] * weight(step, step < first)));
        SortedSet<Integer> chosen = new TreeSet<>(required);
        required.forEach(step -> discountAlike(step, scores));
        while (chosen.size() < count && scores.values().stream().anyMatch(score -> score >= THRESHOLD)) {
            int best = Collections.max(scores.keySet(), Comparator.comparing(scores::get));
            scores.remove(best);
            chosen.add(best);
            // A command's arrival makes the step that sends it redundant.
            chosen.removeAll(chosen.stream().filter(step -> execution.event(step) instanceof Deliver)
                    .map(execution::cause).filter(cause -> cause >= 0 && execution.event(cause) instanceof Command)
                    .filter(cause -> !required.contains(cause)).toList());
            discountAlike(best, scores);
        }
        return chosen;
    }

    private void discountAlike(int shown, Map<Integer, Double> scores) {
        List<Integer> alike = sentences.alike(shown);
        int penalty = Math.min(alike.size(), sentences.isAbsence(shown) ? MAX_PENALTY_OF_ABSENCE : MAX_PENALTY);
        for (int step : alike) {
            boolean isOtherFault = execution.isFault(step) && !execution.event(step).equals(execution.event(shown));
            if (isOtherFault || !scores.containsKey(step)) {
                continue;
            }
            if (alike.size() < ROUTINE && mayBeRetry(step, shown)) {
                continue;
            }
            double score = scores.get(step);
            double floor = isRareVariant(step, shown) ? Math.min(score, THRESHOLD) : 0;
            scores.put(step, Math.max(score / penalty, floor));
        }
    }

    /** Returns true for one of a few similar steps with other values. It is shown if there is room. */
    private boolean isRareVariant(int step, int shown) {
        return sentences.alike(shown).size() < ROUTINE / 2
                && !sentences.of(step).text().equals(sentences.of(shown).text());
    }

    /** Returns true if a node crashes or a call fails between two steps. */
    private boolean mayBeRetry(int one, int other) {
        return IntStream.range(Math.min(one, other) + 1, Math.max(one, other))
                .anyMatch(step -> execution.event(step) instanceof Crash || execution.has(step, Kind.FAILED_CALL));
    }

    private boolean onlyStartsLibraries(int step) {
        return execution.isOfMainThread(step) && sentences.of(step).effects().stream()
                .allMatch(effect -> effect.clause().is(Clause.Type.SEND) || effect.kind() == Kind.CREATION);
    }

    /** @param starting true before the first command or fault */
    private double weight(int step, boolean starting) {
        Sentences.Sentence sentence = sentences.of(step);
        boolean automatic = !execution.step(step).chosen();
        boolean routine = automatic && sentences.alike(step).size() >= ROUTINE && !isFirstAbsence(step);
        boolean setup = automatic && starting
                && (sentence.location().isEmpty() || sentence.effects().isEmpty() || onlyStartsLibraries(step));
        // A library's message counts in full if it causes a warning, or if there is no application code.
        boolean protocol = sentence.weight() == Sentences.MINOR && execution.event(step) instanceof Deliver
                && (!sentences.runsApplication() || sentence.effects().stream().anyMatch(EffectWords::isWarning));
        return (protocol ? 1 : sentence.weight()) * (routine ? ROUTINE_WEIGHT : 1) * (setup ? SETUP_WEIGHT : 1);
    }
}
