package dev.heddle.report.explanation;

import dev.heddle.harness.inject.fault.HandoverFault;
import dev.heddle.harness.inject.fault.NetworkFault;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The lines below a headline, which together with it make a bug report: the trigger of the failure, and its line. */
public final class Opening {

    private static final int MAX_TRIGGERS = 3;

    private Opening() {}

    /** @param step the step whose source line is named, or -1 */
    public static List<String> of(String trigger, Sentences sentences, int step) {
        List<String> lines = new ArrayList<>(List.of("Trigger: " + trigger));
        if (step >= 0 && !sourceOf(sentences, step).isEmpty()) {
            lines.add("Source: " + sourceOf(sentences, step) + " (step " + (step + 1) + ")");
        }
        return lines;
    }

    /**
     * Replaces a step whose line is in the scenario's file with the last told step that has a line elsewhere, or with
     * -1. The scenario's line stays if no other file of the application has run.
     */
    public static int outsideScenario(Sentences sentences, int step, SortedSet<Integer> told) {
        String target = sentences.execution().schedule().header().target();
        String scenario = target.replaceFirst("[#$].*", "").replaceFirst(".*\\.", "") + ".";
        boolean isInScenario = step >= 0 && sentences.of(step).location().startsWith(scenario);
        if (!isInScenario || sentences.reachedLines().stream().allMatch(line -> line.startsWith(scenario))) {
            return step;
        }
        return told.stream().filter(other -> hasOwnLine(sentences, other))
                .filter(other -> !sentences.of(other).location().startsWith(scenario)).max(Comparator.naturalOrder())
                .orElse(-1);
    }

    private static String sourceOf(Sentences sentences, int step) {
        Sentences.Sentence sentence = sentences.of(step);
        if (sentence.location().isEmpty()) {
            return sentences.execution().libraryStack(step).orElse("");
        }
        return (sentence.isLocated() ? "" : "near ") + sentence.location();
    }

    /** Returns the shown step that is most likely at fault, or -1. */
    static int likeliestSource(Sentences sentences, SortedSet<Integer> told) {
        AnnotatedExecution execution = sentences.execution();
        Optional<Integer> inLibrary =
                told.stream().filter(step -> execution.libraryStack(step).isPresent()).max(Comparator.naturalOrder());
        int step = inLibrary.orElseGet(() -> lastEffect(sentences, told));
        boolean endsWithChange = !told.isEmpty() && execution.runsApplication(told.last())
                && sentences.of(told.last()).effects().stream().anyMatch(execution::isRead);
        return step < 0 && endsWithChange ? told.last() : step;
    }

    /** Returns the last step in which the application works for the last operation of a workload's proof, if any. */
    static Optional<Integer> ofLastOperation(Sentences sentences, Violation violation) {
        AnnotatedExecution execution = sentences.execution();
        return execution.operations().get(violation.evidence().operation())
                .filter(sent -> !violation.evidence().proof().isEmpty())
                .flatMap(sent -> sentences.steps().filter(step -> execution.request(step) == sent.request)
                        .filter(step -> !sentences.of(step).location().isEmpty()).boxed()
                        .max(Comparator.naturalOrder()));
    }

    /** Names the faults and preemptions up to a step. Without any, tells whether requests have overlapped. */
    static String trigger(Sentences sentences, int end) {
        AnnotatedExecution execution = sentences.execution();
        List<String> triggers = new ArrayList<>();
        List<String> preemptions = new ArrayList<>();
        for (int step = 0; step <= end; step++) {
            if (execution.beginsFault(step) || isSubtleFault(execution.event(step))) {
                triggers.add(sentences.happeningIn(step));
            }
            String actor = sentences.of(step).actor();
            sentences.of(step).effects().stream().filter(effect -> effect.clause().is(Clause.Type.PREEMPTION))
                    .forEach(effect -> preemptions.add(actor + " " + effect.clause().words()
                            + (effect.location().isEmpty() ? "" : " at " + effect.location())));
        }
        // Only the first few are named, and faults say more than preemptions.
        triggers.addAll(preemptions);
        if (triggers.isEmpty()) {
            return execution.overlapBefore(end).or(() -> delays(execution)).map("no fault, but "::concat)
                    .orElse("no fault");
        }
        List<String> counted = triggers.stream().distinct().map(trigger -> {
            int times = Collections.frequency(triggers, trigger);
            return times == 1 ? trigger : trigger + " (" + times + " times)";
        }).toList();
        int omitted = counted.size() - MAX_TRIGGERS;
        return counted.stream().limit(MAX_TRIGGERS).collect(Collectors.joining("; "))
                + (omitted > 0 ? "; and " + omitted + " more" : "");
    }

    /** Returns true for the faults that excuse nothing by themselves, such as a split write. */
    private static boolean isSubtleFault(Event event) {
        return event instanceof HandoverFault || (event instanceof NetworkFault && event.faultFree());
    }

    /** Names the threads and actors that a test's schedule holds back, if there are any. */
    private static Optional<String> delays(AnnotatedExecution execution) {
        List<String> delayed = IntStream.range(0, execution.size()).mapToObj(execution::event)
                .filter(Postpone.class::isInstance).map(event -> execution.name(((Postpone) event).step().owner()))
                .distinct().toList();
        return delayed.isEmpty() ? Optional.empty()
                : Optional.of("a short delay of " + Excerpt.ofList(delayed, MAX_TRIGGERS));
    }

    /** Returns the last told step in which the application fails or changes something at a known line, or -1. */
    public static int lastEffect(Sentences sentences, SortedSet<Integer> told) {
        return told.stream().filter(step -> hasOwnLine(sentences, step)).max(Comparator.naturalOrder()).orElse(-1);
    }

    /** Returns false if a step's line is unknown, or says little: it only sends, waits, replies or commits. */
    static boolean hasOwnLine(Sentences sentences, int step) {
        Sentences.Sentence sentence = sentences.of(step);
        AnnotatedExecution execution = sentences.execution();
        boolean replies = execution.replyIn(step).isPresent()
                || sentence.effects().stream().anyMatch(effect -> effect.clause().is(Clause.Type.HTTP_RESPONSE));
        boolean acts = sentence.effects().stream().filter(effect -> effect.location().equals(sentence.location()))
                .anyMatch(effect -> !effect.clause().is(Clause.Type.SEND) && effect.kind() != Note.Kind.WAIT);
        return sentence.isLocated() && acts && !replies && !execution.isOfClient(step)
                && !sentences.endsTransaction(step);
    }
}
