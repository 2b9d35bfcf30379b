package dev.heddle.report.explanation;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.text.Clause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** The lines below a headline, which together with it make a ticket: the trigger of the failure, and its line. */
final class Opening {

    private static final int MAX_TRIGGERS = 3;

    private Opening() {}

    /** @param step the step whose source line is named, or -1 */
    static List<String> of(String trigger, Sentences sentences, int step) {
        List<String> lines = new ArrayList<>(List.of("Trigger: " + trigger));
        if (step >= 0 && !sentences.of(step).location().isEmpty()) {
            lines.add("Source: " + sentences.of(step).location() + " (step " + (step + 1) + ")");
        }
        return lines;
    }

    /** Names the faults and preemptions up to a step. Without any, tells whether requests have overlapped. */
    static String trigger(Sentences sentences, int end) {
        AnnotatedExecution execution = sentences.execution();
        List<String> triggers = new ArrayList<>();
        for (int step = 0; step <= end; step++) {
            Event event = execution.event(step);
            boolean isRepair = event instanceof Recover || event instanceof BeginRecovery
                    || event instanceof ExternalAction action && action.isRepair();
            if (execution.isIntervention(step) && execution.isFault(step) && !isRepair) {
                triggers.add(sentences.happeningIn(step));
            }
            String actor = sentences.of(step).actor();
            sentences.of(step).effects().stream().filter(effect -> effect.clause().is(Clause.Type.PREEMPTION))
                    .forEach(effect -> triggers.add(actor + " " + effect.clause().words()
                            + (effect.location().isEmpty() ? "" : " at " + effect.location())));
        }
        if (triggers.isEmpty()) {
            return execution.overlapBefore(end).map(pair -> "no fault, but " + pair).orElse("no fault");
        }
        int omitted = triggers.size() - MAX_TRIGGERS;
        return triggers.stream().limit(MAX_TRIGGERS).collect(Collectors.joining("; "))
                + (omitted > 0 ? "; and " + omitted + " more" : "");
    }

    /** Returns the last told step in which the application fails or changes something at a known line, or -1. */
    static int lastEffect(Sentences sentences, SortedSet<Integer> told) {
        AnnotatedExecution execution = sentences.execution();
        List<Integer> located = told.stream().sorted(Comparator.reverseOrder())
                .filter(step -> sentences.of(step).isLocated() && !execution.isOfClient(step)).toList();
        // The line that sends a reply, or catches an exception, is mostly in a helper that all requests share.
        return located.stream().filter(step -> execution.replyIn(step).isEmpty() && sentences.of(step).effects()
                .stream().noneMatch(effect -> effect.clause().is(Clause.Type.HTTP_RESPONSE)))
                .filter(step -> sentences.isAbsence(step) || !sentences.endsTransaction(step)).findFirst()
                .orElse(located.stream().findFirst().orElse(-1));
    }
}
