package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;

/** The lines of an execution, of which some are told. A told line also stands for the untold steps that resemble it. */
record Lines(Sentences sentences, SortedSet<Integer> told, double[] novelty) {
    List<Explanation.Line> all() {
        return sentences.steps().mapToObj(this::line).toList();
    }

    private Explanation.Line line(int step) {
        long nanos = sentences.execution().step(step).nanos();
        String time = nanos == Event.UNTIMED ? "" : String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
        Sentences.Sentence sentence = sentences.of(step);
        boolean shown = told.contains(step);
        return new Explanation.Line(step + 1, time, sentence.actor(), sentence.text() + (shown ? repeats(step) : ""),
                sentence.location(), shown);
    }

    /** Returns the count of the untold steps that resemble a told one, unless a later told one has that count. */
    private String repeats(int step) {
        List<Integer> alike = sentences.alike(step);
        List<String> folded = alike.stream().filter(other -> !told.contains(other))
                .map(other -> sentences.of(other).text()).toList();
        if (folded.isEmpty() || told.tailSet(step + 1).stream().anyMatch(alike::contains)) {
            return "";
        }
        return " [+" + Quantity.of(folded.size())
                + (folded.stream().allMatch(sentences.of(step).text()::equals) ? " identical]" : " similar]");
    }
}
