package dev.heddle.report.explanation;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The selection of steps that an explanation shows, based on a weighted dynamic slice (Korel and Laski, 1988).
 *
 * <p>The slice starts from the violation, the commands and faults, the absences, and the {@link Contrast} with a
 * passing execution. Each step passes a fraction of its relevance back to the steps that it depends on.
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

    /** The levels of relevance. An important step is shown even if it resembles another. */
    private static final double ESSENTIAL = 1e6;
    private static final double IMPORTANT = 3;
    private static final double BACKGROUND = 0.4;
    private static final double THRESHOLD = 0.15;

    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final double[] relevance;

    /** @param end the last step that can be shown */
    Relevance(Sentences sentences, int end) {
        this.sentences = sentences;
        execution = sentences.execution();
        relevance = new double[end + 1];
    }

    /** Ensures that a step is shown. If the step has no description, only its causes gain relevance. */
    void require(int step) {
        raise(execution.causes(step).filter(cause -> cause < relevance.length).findFirst().orElse(-1), ESSENTIAL);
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
            value *= novelty[step] == 1 && sentences.of(step).weight() == Sentences.OWN ? OF_WRITER : 1;
        }
    }

    /** Adds the step of a violation, and the last absences that led to it. They count even if they are routine. */
    void addViolation(int step) {
        require(step);
        execution.causes(step)
                .takeWhile(cause -> execution.step(step).nanos() - execution.step(cause).nanos() < RECENT_NANOS)
                .filter(sentences::isAbsence).limit(LAST_ABSENCES)
                .forEach(absence -> raise(absence, IMPORTANT / BACKGROUND));
    }

    /** Adds the steps that a command has caused, up to the first timer that repeats. */
    void follow(int command, double value) {
        BitSet caused = new BitSet();
        for (int step = command; step >= 0 && step < relevance.length; step++) {
            if (step == command || execution.cause(step) >= 0 && caused.get(execution.cause(step))
                    && !(execution.event(step) instanceof Fire fire && execution.isRoutine(fire))) {
                caused.set(step);
                raise(step, sentences.of(step).weight() == Sentences.OWN ? value : 0);
            }
        }
    }

    /** Adds the commands, faults, preemptions, absences and late messages, and the work that each fault interrupts. */
    void addLandmarks(boolean contrasted) {
        // An absence that the passing execution has too is probably harmless.
        double ofAbsence = contrasted ? BACKGROUND : 1;
        double ofFault = IMPORTANT;
        double ofCommand = 1;
        int preempted = relevance.length;
        int firstFault = IntStream.range(0, relevance.length).filter(execution::isFault).findFirst().orElse(preempted);
        Map<String, Double> ofVictim = new HashMap<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            Event event = execution.event(step);
            // In a schedule that is not minimized, early commands and faults rarely matter.
            if (execution.isFault(step)) {
                raise(step, ofFault);
                for (String node : event.nodes()) {
                    ofVictim.put(node, ofFault * OF_PREDECESSOR);
                }
                ofFault *= OF_WRITER;
            } else if (execution.isIntervention(step) && ofCommand > THRESHOLD) {
                raise(step, ofCommand);
                follow(step, ofCommand * BACKGROUND);
                ofCommand *= OF_WRITER;
            } else if (sentences.of(step).weight() == Sentences.OWN && sentences.alike(step).size() < ROUTINE) {
                raise(step, ofVictim.getOrDefault(execution.caller(step), 0.0));
                ofVictim.computeIfPresent(execution.caller(step), (node, value) -> Math.min(1, value) * OF_WRITER);
            }
            if (event instanceof Run run && Objects.toString(run.resumesAt()).contains(":")) {
                preempted = Math.min(preempted, execution.cause(step));
            }
            raise(step, step >= preempted && !sentences.of(step).location().isEmpty() ? OF_PREDECESSOR : 0);
            raise(step, execution.isOverdue(step) || isDuplicated(step) ? IMPORTANT : 0);
            raise(step, isFirstAbsence(step) ? ofAbsence : 0);
            // A message that the application begins to handle over and over after a fault shows where it is stuck.
            raise(step, step > firstFault && event instanceof Deliver && sentences.of(step).isLocated()
                    && sentences.alike(step).size() >= ROUTINE && sentences.alike(step).get(0) == step ? IMPORTANT : 0);
        }
    }

    /** Returns true if the last step handles the same message as an earlier step of its actor. */
    private boolean isDuplicated(int step) {
        int last = relevance.length - 1;
        return execution.event(step) instanceof Deliver && !execution.isRoutine(execution.event(step))
                && !sentences.label(step).isEmpty() && sentences.label(step).equals(sentences.label(last))
                && execution.owner(step).equals(execution.owner(last));
    }

    private boolean isFirstAbsence(int step) {
        return sentences.isAbsence(step) && sentences.alike(step).get(0) == step;
    }

    /** Adds the last changes to the state that a violation shows, and the steps that handle the value it is about. */
    void addEvidence(Violation violation) {
        Predicate<String> isSubject = violation.evidence().subjects().stream().findFirst()
                .map(subject -> Pattern.compile("(?<![\\w/])" + Pattern.quote(subject) + "(?!\\w)").asPredicate())
                .orElse(value -> false);
        Map<String, Integer> changes = new HashMap<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            String node = execution.step(step).nodeName();
            for (Note effect : sentences.of(step).effects()) {
                if (effect.kind() == Kind.CHANGE) {
                    int age = changes.merge(node + effect.about(), 1, Integer::sum);
                    boolean guilty = node != null && violation.nodes().contains(node);
                    boolean shown = execution.isRead(effect) || violation.evidence().values().contains(effect.about())
                            || violation.evidence().values().equals(effect.clause().values());
                    boolean matters = shown || effect.about().isEmpty() || execution.step(step).chosen();
                    raise(step, (shown && (guilty || violation.nodes().isEmpty()) ? IMPORTANT
                            : guilty ? IMPORTANT / 2 : matters ? OF_WRITER : 0) / age);
                }
                // The last write to a variable decides the final state, even if no step depends on it.
                if (effect.kind() == Kind.WRITE && changes.putIfAbsent(effect.about(), 1) == null) {
                    raise(step, OF_WRITER);
                }
                boolean handles = effect.kind() != Kind.READ && effect.clause().values().stream().anyMatch(isSubject);
                raise(step, handles ? IMPORTANT / 2 : 0);
            }
        }
    }

    /** Passes the relevance of each step on to the earlier steps that it depends on. */
    void spread() {
        Map<String, Double> ofVariable = new HashMap<>();
        Map<String, Double> ofActor = new HashMap<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            Sentences.Sentence sentence = sentences.of(step);
            for (String variable : variables(step, Kind.WRITE)) {
                raise(step, Objects.requireNonNullElse(ofVariable.remove(variable), 0.0));
            }
            if (sentence.weight() == Sentences.OWN) {
                raise(step, ofActor.getOrDefault(sentence.actor(), 0.0));
                ofActor.put(sentence.actor(), Math.min(1, relevance[step]) * OF_PREDECESSOR);
            }
            double own = Math.min(1, relevance[step]);
            Stream.of(variables(step, Kind.READ), variables(step, Kind.WRITE)).flatMap(List::stream)
                    .forEach(variable -> ofVariable.merge(variable, own * OF_WRITER, Math::max));
            if (!(execution.event(step) instanceof Fire fire && execution.isRoutine(fire)
                    && sentence.weight() < Sentences.OWN)) {
                raise(execution.cause(step), sentence.weight() <= Sentences.FAINT ? own : own * OF_CAUSE);
            }
        }
    }

    /** Returns the variables that a step reads or writes. A file or a probe that it uses counts as both. */
    private List<String> variables(int step, Kind access) {
        return execution.notes(step).stream().filter(note -> note.kind() == access || note.kind() == Kind.ACTION
                || access == Kind.READ && note.about().startsWith(Note.TABLE))
                .map(Note::about).filter(about -> !about.isEmpty()).toList();
    }

    /** Returns the most relevant of the eligible steps. Choosing a step lowers the scores of similar ones. */
    SortedSet<Integer> choose(int count, IntPredicate eligible) {
        int first = IntStream.range(0, relevance.length).filter(execution::isIntervention).findFirst().orElse(0);
        Map<Integer, Double> scores = new TreeMap<>(Comparator.reverseOrder());
        sentences.steps().filter(step -> step < relevance.length).filter(eligible)
                .forEach(step -> scores.put(step, relevance[step] * weight(step, step < first)));
        SortedSet<Integer> chosen = new TreeSet<>();
        while (chosen.size() < count && scores.values().stream().anyMatch(score -> score >= THRESHOLD)) {
            int best = Collections.max(scores.keySet(), Comparator.comparing(scores::get));
            scores.remove(best);
            chosen.add(best);
            int penalty = Math.min(sentences.alike(best).size(), sentences.isAbsence(best) ? ROUTINE : 3);
            // A command's arrival makes the step that sends it redundant.
            chosen.removeAll(chosen.stream().filter(step -> execution.event(step) instanceof Deliver)
                    .map(execution::cause).filter(cause -> cause >= 0 && execution.event(cause) instanceof Command)
                    .filter(cause -> relevance[cause] < ESSENTIAL)
                    .toList());
            sentences.alike(best).stream()
                    .filter(step -> !execution.isFault(step) || execution.event(step).equals(execution.event(best)))
                    .filter(step -> sentences.alike(best).size() >= ROUTINE || !mayBeRetry(step, best))
                    .forEach(step -> scores.computeIfPresent(step, (any, score) -> Math.max(score / penalty,
                            isRareVariant(step, best) ? Math.min(score, THRESHOLD) : 0)));
            // The last of many polls shows where they got stuck.
            int last = Collections.max(sentences.alike(best).isEmpty() ? List.of(best) : sentences.alike(best));
            if (sentences.alike(best).size() >= ROUTINE && execution.has(best, Kind.READ)
                    && !sentences.of(last).text().equals(sentences.of(best).text())) {
                scores.computeIfPresent(last, (any, score) -> Math.max(score, BACKGROUND));
            }
        }
        return chosen;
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

    /** @param starting true before the first command or fault */
    private double weight(int step, boolean starting) {
        Sentences.Sentence sentence = sentences.of(step);
        boolean automatic = !execution.step(step).chosen();
        boolean routine = automatic && sentences.alike(step).size() >= ROUTINE && !isFirstAbsence(step);
        boolean setup = automatic && starting && (sentence.location().isEmpty() || sentence.effects().isEmpty());
        // A library's message counts in full if it causes a warning, or if there is no application code.
        boolean protocol = sentence.weight() == Sentences.MINOR && execution.event(step) instanceof Deliver
                && (!sentences.runsApplication() || sentence.effects().stream().anyMatch(EffectWords::isWarning));
        return (protocol ? 1 : sentence.weight()) * (routine ? BACKGROUND : 1) * (setup ? THRESHOLD : 1);
    }
}
