package dev.heddle.report.explanation;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.log.Clause;
import dev.heddle.harness.log.Note;
import dev.heddle.harness.log.Note.Kind;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.EventShape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The selection of steps that an explanation shows, based on a weighted dynamic slice (Korel and Laski, 1988).
 *
 * <p>Some steps are relevant in their own right: the violation, the steps that decide it, the path of an unanswered
 * command, and steps absent from the passing execution. Each step passes a fraction of its relevance back to the steps
 * that it depends on.
 */
final class Relevance {
    /**
     * The fractions of a step's relevance that are passed to the sending step, to the writer of a value, and to the
     * actor's previous step.
     */
    private static final double OF_CAUSE = 0.88;
    private static final double OF_WRITER = 0.85;
    private static final double OF_PREDECESSOR = 0.7;
    /** The relevance of a step that must be shown, and of one that is absent from the passing execution. */
    private static final double ESSENTIAL = 100;
    private static final double NOVEL = 0.4;
    /** The relevance multiplier for a routine step before the first command or fault. */
    private static final double WHILE_STARTING = 0.13;
    /** The relevance of a step that is shown even if it resembles another. */
    private static final double IMPORTANT = 4;
    private static final int FEW_CHANGES = 3;
    private static final double THRESHOLD = 0.12;
    private static final int MAX_SUBJECTS = 2;
    /** The minimum length of a key. Shorter keys would match too many values by chance. */
    private static final int MIN_KEY_LENGTH = 3;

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
        int known = step;
        while (known >= relevance.length) {
            known = execution.cause(known);
        }
        raise(known, ESSENTIAL);
    }

    private void raise(int step, double value) {
        if (step >= 0) {
            relevance[step] = Math.max(relevance[step], value);
        }
    }

    /**
     * Adds everything that a command caused, and the later steps of the actors involved. Returns the last step on the
     * command's path.
     */
    int follow(int command) {
        BitSet caused = new BitSet();
        Set<String> actors = new HashSet<>();
        for (int step = command; step < relevance.length; step++) {
            if (step == command || execution.cause(step) >= 0 && caused.get(execution.cause(step))
                    && !execution.origin(execution.event(step)).periodic()
                    && !(execution.event(step) instanceof Fire fire && fire.occurrence() > 2)) {
                caused.set(step);
                actors.add(execution.owner(step));
                execution.step(step).output().sent().forEach(sent -> actors.add(sent.owner()));
                raise(step, sentences.of(step).weight());
            } else if (actors.contains(execution.owner(step))) {
                String kind = EventShape.kind(((Command) execution.event(command)).text());
                caused.set(step, execution.notes(step).stream().anyMatch(note -> note.kind() == Kind.LOSS
                        && shows(note.clause(), value -> (" " + value).contains(" " + kind))));
                raise(step, OF_PREDECESSOR * sentences.of(step).weight());
            }
        }
        int last = caused.stream().filter(step -> sentences.of(step).weight() == Sentences.OWN).boxed()
                .max(Comparator.comparing((Integer step) -> execution.has(step, Kind.LOSS)).thenComparing(step -> step))
                .orElse(command);
        require(last);
        return last;
    }

    /** Adds the commands and faults, the losses, and all steps absent from the passing execution. */
    void addLandmarks(Set<String> usual) {
        addStashes();
        addLastWrites();
        double ofFault = 2;
        double ofCommand = 0.9;
        int nextChange = -1;
        int preempted = relevance.length;
        for (int step = relevance.length - 1; step >= 0; step--) {
            Sentences.Sentence sentence = sentences.of(step);
            boolean novel = !usual.contains(sentence.text());
            if (execution.isIntervention(step)) {
                // In a schedule that is not minimized, early commands and faults rarely matter.
                boolean fault = !execution.event(step).faultFree();
                raise(step, fault ? ofFault : ofCommand);
                raise(fault ? nextChange : -1, ofFault / 2);
                ofFault *= fault ? OF_WRITER : 1;
                ofCommand *= fault ? 1 : OF_WRITER;
            }
            nextChange = sentence.weight() > 0 && execution.has(step, Kind.CHANGE) ? step : nextChange;
            if (execution.event(step) instanceof Run run && Objects.toString(run.resumesAt()).contains(":")) {
                preempted = Math.min(preempted, execution.cause(step));
            }
            raise(step, step >= preempted && !sentence.location().isEmpty() ? OF_PREDECESSOR : 0);
            raise(step, execution.has(step, Kind.FAILED_CALL) ? 2 : 0);
            raise(step, novel && sentence.weight() == Sentences.OWN ? NOVEL : 0);
            for (Note effect : sentence.effects()) {
                raise(step, effect.kind() == Kind.LOSS ? novel ? 1 : NOVEL : 0);
                raise(step, novel && effect.kind().compareTo(Kind.EVENT) <= 0 ? OF_PREDECESSOR : 0);
            }
        }
    }

    /** Adds the steps that wrote the values named in a violation: the last write of each, or all if there are few. */
    void addWriters(Violation violation) {
        Map<String, Long> counts = IntStream.range(0, relevance.length).mapToObj(execution::notes)
                .flatMap(List::stream).filter(note -> note.kind() == Kind.CHANGE)
                .collect(Collectors.groupingBy(Note::about, Collectors.counting()));
        Set<String> changed = new HashSet<>();
        for (int step = relevance.length - 1; step >= 0; step--) {
            String node = Event.nodeOf(execution.owner(step));
            for (Note change : sentences.of(step).effects().stream().filter(effect -> effect.kind() == Kind.CHANGE)
                    .toList()) {
                boolean last = changed.add(node + change.about());
                boolean guilty = violation.nodes().contains(node);
                boolean named = change.about().isEmpty() || violation.evidence().mentions(execution.key(change));
                boolean quoted = !change.clause().values().isEmpty()
                        && change.clause().values().equals(violation.evidence().values());
                boolean rare = counts.getOrDefault(change.about(), Long.MAX_VALUE) <= FEW_CHANGES;
                raise(step, last && (named || guilty) ? OF_WRITER : 0);
                raise(step, change.about().equals(AnnotatedExecution.PROCESS) ? 1 : 0);
                boolean acts = node.equals(execution.step(relevance.length - 1).nodeName());
                raise(step, change.about().equals(Note.ASSIGNMENT) ? acts ? IMPORTANT : OF_PREDECESSOR : 0);
                raise(step, named && rare || last && guilty && quoted ? IMPORTANT : 0);
            }
        }
    }

    /** Adds the steps that handle a subject of a violation, such as a record that was never published. */
    void addMentions(Evidence evidence) {
        for (int step = 0; step < relevance.length; step++) {
            boolean stores = sentences.of(step).effects().stream().filter(effect -> effect.kind() == Kind.WRITE)
                    .flatMap(effect -> effect.clause().subjects().stream())
                    .anyMatch(key -> key.length() >= MIN_KEY_LENGTH && evidence.mentions(key));
            raise(step, stores ? NOVEL : 0);
        }
        subjects(evidence).forEach(names -> {
            for (int step = 0; step < relevance.length; step++) {
                raise(step, sentences.of(step).weight() > 0 && sentences.values(step).anyMatch(names) ? NOVEL : 0);
                for (Note effect : sentences.of(step).effects()) {
                    raise(step,
                            effect.kind().compareTo(Kind.EVENT) <= 0 && shows(effect.clause(), names) ? IMPORTANT : 0);
                }
            }
        });
    }

    /** Returns, for each subject of a violation, a predicate that matches the values containing it. */
    private static Stream<Predicate<String>> subjects(Evidence evidence) {
        return evidence.subjects().stream().limit(MAX_SUBJECTS)
                .map(subject -> Pattern.compile("(?<!\\w)" + Pattern.quote(subject) + "(?!\\w)").asPredicate());
    }

    private static boolean shows(Clause clause, Predicate<String> value) {
        return clause.values().stream().anyMatch(value);
    }

    /** Adds the steps that handle a different value where a passing execution handles the subject of the violation. */
    void addSubstitutes(Evidence evidence, Sentences passing) {
        Set<Clause> usual = IntStream.range(0, passing.execution().size()).mapToObj(passing::of)
                .flatMap(Relevance::events).collect(Collectors.toSet());
        Set<String> templates = subjects(evidence).flatMap(names -> usual.stream().filter(event -> shows(event, names)))
                .map(Clause::template).collect(Collectors.toCollection(HashSet::new));
        for (int step = 0; step < relevance.length; step++) {
            for (Clause event : events(sentences.of(step)).toList()) {
                raise(step, !usual.contains(event) && templates.remove(event.template()) ? IMPORTANT : 0);
            }
        }
    }

    private static Stream<Clause> events(Sentences.Sentence sentence) {
        return sentence.effects().stream().filter(effect -> effect.kind() == Kind.EVENT).map(Note::clause);
    }

    /** Adds a node's last write to a database before each crash or failed call, which shows how far the node got. */
    private void addLastWrites() {
        Map<String, Integer> lastWrites = new HashMap<>();
        for (int step = 0; step < relevance.length; step++) {
            String node = execution.step(step).nodeName();
            if (execution.event(step) instanceof Crash || execution.has(step, Kind.FAILED_CALL)) {
                raise(lastWrites.getOrDefault(node, -1), 1);
            } else if (variables(step, Kind.WRITE).stream().anyMatch(about -> about.startsWith(Note.TABLE))) {
                lastWrites.put(execution.caller(step), step);
            }
        }
    }

    /** Adds the next step of each actor that has stashed a message, since that step might have unstashed it. */
    private void addStashes() {
        Set<String> stashing = new HashSet<>();
        for (int step = 0; step < relevance.length; step++) {
            Sentences.Sentence sentence = sentences.of(step);
            raise(step, !sentence.location().isEmpty() && stashing.remove(sentence.actor()) ? NOVEL : 0);
            if (sentence.effects().stream().anyMatch(effect -> effect.clause().is(Clause.Type.STASH))) {
                stashing.add(sentence.actor());
            }
        }
    }

    /** Passes the relevance of each step on to the earlier steps that it depends on. */
    private void spread() {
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

    /** Returns the most relevant steps. Choosing a step lowers the scores of similarly worded steps. */
    SortedSet<Integer> choose(int count) {
        spread();
        int first = IntStream.range(0, relevance.length).filter(execution::isIntervention).findFirst().orElse(0);
        double[] score = new double[relevance.length];
        Arrays.setAll(score, step -> relevance[step] * weight(step)
                * (step < first && isRoutine(step) ? WHILE_STARTING : 1));
        List<Integer> open = IntStream.range(0, score.length).filter(step -> score[step] >= THRESHOLD).boxed()
                .collect(Collectors.toList());
        Map<Integer, String> shapes = open.stream().collect(Collectors.toMap(step -> step, this::shape));
        SortedSet<Integer> chosen = new TreeSet<>();
        while (chosen.size() < count && !open.isEmpty()) {
            int best = Collections.max(open,
                    Comparator.comparingDouble((Integer step) -> score[step]).thenComparing(step -> step));
            chosen.add(best);
            // A command's arrival makes the step that sends it redundant.
            chosen.removeAll(chosen.stream().filter(step -> execution.event(step) instanceof Deliver)
                    .map(execution::cause).filter(cause -> cause >= 0 && execution.event(cause) instanceof Command)
                    .toList());
            open.stream().filter(step -> shapes.get(step).equals(shapes.get(best)) && !execution.isIntervention(step))
                    .forEach(step -> score[step] /= execution.step(step).chosen() ? 2 : 3);
            open.removeIf(step -> step == best || score[step] < THRESHOLD);
        }
        return chosen;
    }

    /** Returns a step's weight. A library message counts in full, because it explains the step that it causes. */
    private double weight(int step) {
        double weight = sentences.of(step).weight();
        return execution.event(step) instanceof Deliver && sentences.of(step).location().isEmpty()
                ? Math.ceil(weight)
                : weight;
    }

    private boolean isRoutine(int step) {
        return !execution.step(step).chosen()
                && (sentences.of(step).location().isEmpty() || sentences.of(step).effects().isEmpty());
    }

    private String shape(int step) {
        Sentences.Sentence sentence = sentences.of(step);
        return sentence.text().replace(sentence.actor() + " ", "").replaceAll("\\b\\d+", "");
    }
}
