package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.explanation.Explanation.Mark;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;

/**
 * The lines of an execution, of which some are told. A told line also stands for the untold steps that resemble it.
 *
 * @param unique the steps that the other execution lacks
 */
record Lines(Sentences sentences, SortedSet<Integer> told, Collection<Integer> unique) {
    List<Explanation.Line> all() {
        return sentences.steps().mapToObj(this::line).toList();
    }

    Explanation.Line line(int step) {
        long nanos = sentences.execution().step(step).nanos();
        String time = nanos == Event.UNTIMED ? "" : String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
        Sentences.Sentence sentence = sentences.of(step);
        boolean shown = told.contains(step);
        // Without a located effect, only some line of the step is known or, for a timer, the line that set it.
        String qualifier =
                sentence.isLocated() ? "" : sentences.execution().runsApplication(step) ? "near " : "set at ";
        return new Explanation.Line(step + 1, time, sentence.actor(),
                sentence.text() + (shown ? delay(step) + repeats(step) : ""), sentence.location(),
                sentence.location().isEmpty() ? "" : qualifier + sentence.location(), shown,
                shown ? link(step) : Explanation.Link.NONE);
    }

    private Explanation.Link link(int step) {
        AnnotatedExecution execution = sentences.execution();
        List<Integer> chain = execution.causes(step).takeWhile(link -> (link == step || !told.contains(link))
                && !(execution.event(link) instanceof Fire fire && execution.isRoutine(fire))).boxed().toList();
        int cause = chain.isEmpty() ? -1 : execution.cause(chain.get(chain.size() - 1));
        Mark mark = execution.isFault(step) ? Mark.FAULT : sentences.isAbsence(step) ? Mark.ABSENCE
                : unique.contains(step) ? Mark.DIVERGENCE : Mark.PLAIN;
        Event.Envelope message = execution.event(step) instanceof Deliver deliver
                && !(sentences.label(step).isEmpty() && StepEffects.isLocal(deliver)) ? deliver.message() : null;
        return new Explanation.Link(told.contains(cause) ? cause + 1 : 0,
                message == null ? "" : execution.name(message.from()),
                message == null ? "" : message.text().split("[\\[({]", 2)[0], mark);
    }

    private String delay(int step) {
        AnnotatedExecution execution = sentences.execution();
        return !execution.isOverdue(step) ? "" : " [sent about " + ShortForms.duration(
                execution.step(step).nanos() - execution.step(execution.cause(step)).nanos()) + " earlier]";
    }

    /** Returns the counts of the omitted steps that resemble a shown step, up to the next such step. */
    private String repeats(int step) {
        List<Integer> similar = sentences.similar(step);
        List<Integer> before = similar.stream().filter(other -> other < step).toList();
        List<Integer> after = similar.stream().filter(other -> other > step).takeWhile(other -> !told.contains(other))
                .toList();
        return (before.stream().anyMatch(told::contains) ? "" : count(before, "earlier")) + count(after, "later");
    }

    private static String count(List<Integer> folded, String when) {
        return folded.isEmpty() ? "" : " [+" + Quantity.of(folded.size()) + " similar " + when + "]";
    }
}
