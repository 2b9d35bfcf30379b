package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The differences between an execution and a similar one with another outcome (Renieris and Reiss, ASE 2003). Steps are
 * compared by their facts: the message that they handle, their effects and the lines that they reach. Times and
 * actors are ignored, because any change to a schedule shifts the former and may move work between the latter.
 */
final class Contrast {
    /** The novelty of a fact that the other execution has with other numbers, or less often. */
    private static final double VARIANT = 0.5;

    /** The novelty multiplier after the other execution has ended, since it might have done the same. */
    private static final double OVERTIME = 0.3;

    private static final int MAX_MISSING = 3;

    /** The most steps that are added because they have a wrong value, and their relevance. */
    private static final int MAX_WRONG_VALUES = 3;
    private static final double WRONG_VALUE = 2;

    private final Sentences failing;
    private final Sentences passing;
    /** The number of steps with which both executions begin. */
    private final int common;
    private final double[] novelty;
    /** The first relevant steps of the passing execution that the failing one lacks. */
    private final SortedSet<Integer> missing;

    Contrast(Sentences failing, Sentences passing, Violation violation) {
        this.failing = failing;
        this.passing = passing;
        common = (int) IntStream.range(0, Math.min(failing.execution().size(), passing.execution().size()))
                .takeWhile(step -> failing.execution().step(step).scheduled()
                        .equals(passing.execution().step(step).scheduled()))
                .count();
        novelty = novelty(failing, passing);
        missing = missingSteps(violation);
    }

    private SortedSet<Integer> missingSteps(Violation violation) {
        double[] ofPassing = novelty(passing, failing);
        Set<Integer> candidates = candidatesForMissing(ofPassing);
        Relevance relevance = new Relevance(passing, ofPassing.length - 1);
        relevance.addContrast(ofPassing);
        relevance.addEvidence(violation);
        return relevance.choose(new TreeSet<>(), 2 * MAX_MISSING, candidates::contains).stream().limit(MAX_MISSING)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the application's steps that only the passing execution has. Of similar ones, it takes the first. */
    private Set<Integer> candidatesForMissing(double[] ofPassing) {
        Set<String> ofFailing = facts(failing).collect(Collectors.toSet());
        Set<String> templates = new HashSet<>();
        Set<Integer> candidates = new HashSet<>();
        for (int step : passing.steps().toArray()) {
            boolean isOwn = passing.of(step).weight() == Sentences.OWN && !passing.execution().isIntervention(step);
            if (!isOwn || ofPassing[step] <= OVERTIME * VARIANT || facts(passing, step).allMatch(ofFailing::contains)) {
                continue;
            }
            if (templates.addAll(facts(passing, step).map(ShortForms::template).toList())) {
                candidates.add(step);
            }
        }
        return candidates;
    }

    /** Adds the steps that only the failing execution has, and the last shared cause of each missing step. */
    void addTo(Relevance relevance) {
        relevance.addContrast(novelty);
        stepsWithWrongValues().forEach(step -> relevance.raise(step, WRONG_VALUE));
        for (int step : missing) {
            passing.execution().causes(step).filter(cause -> cause < common).findFirst().ifPresent(relevance::addRoot);
        }
    }

    /** An action that both executions have, but with an unlike value, is where a wrong value shows first. */
    private List<Integer> stepsWithWrongValues() {
        Set<String> unmatched = passing.steps().filter(step -> step >= common).boxed()
                .flatMap(step -> actions(passing, step)).collect(Collectors.toCollection(HashSet::new));
        List<Integer> steps = new ArrayList<>();
        for (int step : failing.steps().filter(candidate -> novelty[candidate] == 1).toArray()) {
            boolean hasCounterpart = unmatched.removeAll(actions(failing, step).toList());
            if (hasCounterpart && steps.size() < MAX_WRONG_VALUES) {
                steps.add(step);
            }
        }
        return steps;
    }

    /** Returns the told steps that the passing execution lacks. */
    List<Integer> unique(SortedSet<Integer> told) {
        Set<String> known = passing.steps().mapToObj(step -> passing.of(step).text()).collect(Collectors.toSet());
        return told.tailSet(common).stream()
                .filter(step -> failing.of(step).weight() == Sentences.OWN)
                .filter(step -> (novelty[step] > 0 || failing.execution().isIntervention(step))
                        && !known.contains(failing.of(step).text()))
                .toList();
    }

    /** Returns the sentences that say where the executions part, and what only the passing one does. */
    List<String> words() {
        if (missing.isEmpty()) {
            return List.of();
        }
        String parting = "The nearest passing execution differs from step " + (partingStep() + 1) + " on, and has:";
        return Stream
                .concat(Stream.of(parting), missing.stream().map(new Lines(passing, new TreeSet<>(), missing)::line)
                        .map(line -> "- " + (line.margin().isEmpty() ? "" : line.margin() + ": ") + line.text()))
                .toList();
    }

    /** Returns the first step that differs. A test's schedule announces its preemptions long before they happen. */
    private int partingStep() {
        Iterator<StepRecord> others = passing.execution().performed().mapToObj(passing.execution()::step).iterator();
        for (int step : failing.execution().performed().toArray()) {
            if (!others.hasNext()) {
                return step;
            }
            StepRecord other = others.next();
            if (differ(failing.execution().step(step), other)) {
                return step;
            }
        }
        return failing.execution().size() - 1;
    }

    private static boolean differ(StepRecord one, StepRecord other) {
        return !one.scheduled().equals(other.scheduled()) || !one.output().sent().equals(other.output().sent());
    }

    /** Returns the missing steps, and the steps of the passing execution that correspond to told ones. */
    List<Explanation.Line> counterparts(SortedSet<Integer> told) {
        Set<Event> unmatched = new HashSet<>(told.stream().map(failing.execution()::event).toList());
        List<Integer> corresponding = new ArrayList<>();
        for (int step : passing.steps().toArray()) {
            boolean isTold = unmatched.remove(passing.execution().event(step));
            if (isTold || passing.execution().isFault(step)) {
                corresponding.add(step);
            }
        }
        SortedSet<Integer> shown = new TreeSet<>(missing);
        corresponding.stream().limit(Explanation.MAX_STEPS).forEach(shown::add);
        return new Lines(passing, shown, missing).all().stream().filter(Explanation.Line::told).toList();
    }

    /** Returns a number for each step: 1 if it has a fact unlike any in the other execution, 0 if all occur there. */
    private double[] novelty(Sentences one, Sentences other) {
        Map<String, Integer> unmatched = new HashMap<>();
        Map<String, Integer> templates = new HashMap<>();
        facts(other).forEach(fact -> {
            unmatched.merge(fact, 1, Integer::sum);
            templates.merge(ShortForms.template(fact), 1, Integer::sum);
        });
        Set<String> lines = other.reachedLines();
        long endNanos = other.execution().step(other.execution().size() - 1).nanos();
        double[] novelty = new double[one.execution().size()];
        for (int step : one.steps().toArray()) {
            boolean reachesNewLine = lines.addAll(one.locations(step).toList());
            novelty[step] = reachesNewLine ? 1 : 0;
            for (String fact : facts(one, step).toList()) {
                int spare = unmatched.merge(fact, -1, Integer::sum);
                if (spare < 0) {
                    int alike = templates.merge(ShortForms.template(fact), 1, Integer::sum);
                    novelty[step] = Math.max(novelty[step], noveltyOfFact(alike));
                }
            }
            if (step < common && !one.isAbsence(step)) {
                // In a shared step, only the outcome of an expectation can differ.
                novelty[step] = 0;
            } else if (one.execution().step(step).nanos() > endNanos) {
                novelty[step] *= OVERTIME;
            }
        }
        return novelty;
    }

    /** @param alike the number of facts so far that differ from this one only in numbers, including itself */
    private static double noveltyOfFact(int alike) {
        if (alike == 1) {
            return 1;
        }
        return alike < Relevance.ROUTINE ? VARIANT : 0;
    }

    private static Stream<String> actions(Sentences sentences, int step) {
        return sentences.of(step).effects().stream().filter(effect -> effect.kind() == Kind.EVENT).map(Note::clause)
                .filter(clause -> clause.is(Clause.Type.OTHER)).map(Clause::template);
    }

    private static Stream<String> facts(Sentences sentences) {
        return IntStream.range(0, sentences.execution().size()).boxed().flatMap(step -> facts(sentences, step));
    }

    /** Returns a step's facts. Whether its sentence mentions an access or a wait depends on later steps. */
    private static Stream<String> facts(Sentences sentences, int step) {
        Stream<Note> notes = Stream.concat(
                sentences.of(step).effects().stream().filter(
                        effect -> effect.kind().compareTo(Kind.ACTION) <= 0 || effect.clause().is(Clause.Type.LOG)),
                sentences.execution().notes(step).stream()
                        .filter(note -> note.kind() == Kind.READ || note.kind() == Kind.WRITE
                                || note.clause().is(Clause.Type.CALL) || note.clause().is(Clause.Type.CANCEL_TIMER)));
        return Stream.concat(Stream.of(sentences.label(step)).filter(label -> !label.isEmpty()),
                notes.map(note -> note.clause().words()));
    }
}
