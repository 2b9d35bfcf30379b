package dev.heddle.report.explanation;

import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.trace.NodeChange;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The first step that differs between runs of a schedule with and without a seeded bug.
 *
 * @param event the 1-based event number
 * @param defect the name of the bug
 * @param with a description of the step's effects
 * @param without a description of its effects without the bug
 * @param right the fields of the step's node in the execution without the bug
 */
public record FirstDifference(
        int event, String defect, String with, String without, Map<String, String> right) {
    public FirstDifference {
        right = Collections.unmodifiableMap(new LinkedHashMap<>(right));
    }

    /**
     * Returns the first step whose effects differ without the bugs, or null if the two executions differ in another way
     * first.
     */
    static FirstDifference between(Sentences wrong, Sentences right, String bugs) {
        List<Integer> own = compared(wrong);
        List<Integer> others = compared(right);
        Set<String> ignored = differentFromTheStart(wrong.execution(), right.execution());
        // If the seeded bug is an upgrade, the bug-free execution has no version notes.
        ignored.add(Note.VERSION);
        for (int i = 0; i < Math.min(own.size(), others.size()); i++) {
            Sentences.Sentence with = wrong.of(own.get(i));
            Sentences.Sentence without = right.of(others.get(i));
            StepRecord step = right.execution().step(others.get(i));
            if (!wrong.execution().event(own.get(i)).equals(step.event())) {
                return null;
            }
            List<Clause> sent = sends(wrong.execution(), own.get(i));
            List<Clause> due = sends(right.execution(), others.get(i));
            boolean alike = clauses(effects(with, ignored)).equals(clauses(effects(without, ignored)));
            if (!alike || !sent.equals(due)) {
                return new FirstDifference(own.get(i) + 1, bugs,
                        words(alike ? sent.stream().map(Clause::words) : shown(with, without)),
                        words(alike ? due.stream().map(Clause::words) : shown(without, with)),
                        step.node() == null ? Map.of() : step.node().after().visibleFields());
            }
        }
        return null;
    }

    /** Returns the steps to compare. Omits startup steps, whose differences say nothing about the bug. */
    private static List<Integer> compared(Sentences sentences) {
        return sentences.steps().filter(step -> sentences.of(step).weight() == Sentences.OWN).boxed().toList();
    }

    /** Returns the fields that already differ between the two programs at startup. */
    private static Set<String> differentFromTheStart(AnnotatedExecution one, AnnotatedExecution other) {
        return IntStream.range(0, Math.min(one.size(), other.size()))
                .filter(step -> one.event(step) instanceof Boot && other.event(step) instanceof Boot).boxed()
                .flatMap(step -> NodeChange.between(
                        one.step(step).node().after().fields(), other.step(step).node().after().fields()).stream())
                .map(NodeChange.FieldChange::field).collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the application messages sent in a step, with their full contents. */
    private static List<Clause> sends(AnnotatedExecution execution, int step) {
        return execution.step(step).output().sent().stream().filter(sent -> sent instanceof Deliver
                && !execution.traits(sent).internal() && !execution.traits(sent).protocol())
                .map(sent -> Clause.send(((Deliver) sent).message().text(), sent.owner())).toList();
    }

    private static List<Note> effects(Sentences.Sentence sentence, Set<String> ignored) {
        return sentence.effects().stream()
                .filter(effect -> effect.kind().compareTo(Note.Kind.ACTION) <= 0 && !ignored.contains(effect.about()))
                .filter(effect -> !effect.clause().is(Clause.Type.UNMET))
                .toList();
    }

    /** Returns the effects that only one step has or, if it has none but still acts, those that it lacks. */
    private static Stream<String> shown(Sentences.Sentence one, Sentences.Sentence other) {
        List<String> own = only(one, other).toList();
        if (!own.isEmpty() || effects(one, Set.of()).isEmpty()) {
            return own.stream();
        }
        Optional<String> lacking = only(other, one).findFirst();
        if (lacking.isPresent()) {
            return Stream.of("lacks this effect: " + lacking.get());
        }
        return only(one, Sentences.Sentence.NONE);
    }

    private static Stream<String> only(Sentences.Sentence one, Sentences.Sentence other) {
        return EffectWords.kept(effects(one, Set.of()).stream()
                .filter(effect -> !clauses(other.effects()).contains(effect.clause())).toList())
                .stream().map(EffectWords::words);
    }

    private static List<Clause> clauses(List<Note> notes) {
        return notes.stream().map(Note::clause).toList();
    }

    private static String words(Stream<String> effects) {
        return effects.reduce((some, next) -> some + ", " + next).map(ShortForms::plain).orElse("has no effect");
    }

    String words() {
        return "Without " + defect + ", the first difference is that step " + event + " " + without + ".";
    }
}
