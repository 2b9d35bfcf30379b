package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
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
public record Lines(Sentences sentences, SortedSet<Integer> told, Collection<Integer> unique) {
    List<Explanation.Line> all() {
        return sentences.steps().mapToObj(this::line).toList();
    }

    /** Returns a simulated time such as {@code 5.001s}, or an empty string if time is not simulated. */
    static String timeOf(long nanos) {
        return nanos == Event.UNTIMED ? "" : String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
    }

    public Explanation.Line line(int step) {
        String time = timeOf(sentences.execution().step(step).nanos());
        Sentences.Sentence sentence = sentences.of(step);
        boolean shown = told.contains(step);
        String text = shown ? sentence.text() + delay(step) + repeats(step) : sentence.text();
        Explanation.Link link = shown ? link(step) : Explanation.Link.NONE;
        return new Explanation.Line(
                step + 1, time, sentence.actor(), text, sentence.location(), margin(step), shown, link);
    }

    private String margin(int step) {
        Sentences.Sentence sentence = sentences.of(step);
        if (sentence.location().isEmpty() || sentence.isLocated()) {
            return sentence.location();
        }
        // Without a located effect, only some line of the step is known or, for a timer, the line that set it.
        return (sentences.execution().runsApplication(step) ? "near " : "set at ") + sentence.location();
    }

    private Explanation.Link link(int step) {
        AnnotatedExecution execution = sentences.execution();
        List<Integer> untoldCauses = execution.causes(step)
                .takeWhile(cause -> cause == step || !told.contains(cause))
                .takeWhile(cause -> !execution.isRoutineTimer(cause)).boxed().toList();
        int cause = untoldCauses.isEmpty() ? -1 : execution.cause(untoldCauses.getLast());
        int causeNumber = told.contains(cause) ? cause + 1 : 0;
        if (execution.event(step) instanceof Deliver deliver && showsAsArrow(step, deliver)) {
            String kind = deliver.message().text().split("[\\[({]", 2)[0];
            return new Explanation.Link(causeNumber, execution.name(deliver.message().from()), kind, mark(step));
        }
        return new Explanation.Link(causeNumber, "", "", mark(step));
    }

    private boolean showsAsArrow(int step, Deliver deliver) {
        boolean isNamed = !sentences.label(step).isEmpty();
        return isNamed || !StepEffects.isLocal(deliver);
    }

    private Mark mark(int step) {
        if (sentences.execution().isFault(step)) {
            return Mark.FAULT;
        }
        if (sentences.isAbsence(step)) {
            return Mark.ABSENCE;
        }
        return unique.contains(step) ? Mark.DIVERGENCE : Mark.PLAIN;
    }

    private String delay(int step) {
        AnnotatedExecution execution = sentences.execution();
        if (!execution.isOverdue(step)) {
            return "";
        }
        long nanos = execution.step(step).nanos() - execution.step(execution.cause(step)).nanos();
        return " [sent about " + ShortForms.duration(nanos) + " earlier]";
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
