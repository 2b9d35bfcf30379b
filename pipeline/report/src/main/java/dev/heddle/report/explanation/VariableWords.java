package dev.heddle.report.explanation;

import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.report.explanation.VariableHistory.Write;
import java.util.ArrayList;
import java.util.List;

/** The description of some variables with bad values, and of the steps that have used them. */
final class VariableWords {
    private final Sentences sentences;
    private final List<String> lines = new ArrayList<>();
    private final List<Integer> writers = new ArrayList<>();

    private VariableWords(Sentences sentences) {
        this.sentences = sentences;
    }

    /** @param when names the moments at which the variables had good values */
    static BadState of(List<VariableHistory> variables, String when, Sentences sentences) {
        VariableWords words = new VariableWords(sentences);
        variables.forEach(variable -> words.add(variable, when));
        return new BadState(words.lines, words.writers);
    }

    private void add(VariableHistory variable, String when) {
        String party = sentences.execution().name(variable.difference.party());
        lines.add("State: in " + party + ", " + variable.difference.words(when));
        variable.change.ifPresentOrElse(write -> add("since", write),
                () -> lines.add("  no step has ever put it there"));
        variable.lastWrite.ifPresent(write -> add("last written in", write));
        variable.readers().forEach(reader -> lines.add("  read since then at " + reader));
    }

    private void add(String verb, Write write) {
        String location = write.location().isEmpty() ? "" : ", at " + write.location();
        if (writers.contains(write.step())) {
            lines.add("  " + verb + " step " + (write.step() + 1) + location);
            return;
        }
        writers.add(write.step());
        lines.add("  " + verb + " " + BadState.nameOf(write.step(), sentences.execution()) + location + ", in which "
                + sentences.occasionOf(write.step()) + ownLine(write));
        if (sentences.execution().isOfMainThread(write.step())) {
            // Libraries throw and catch many exceptions while they start.
            return;
        }
        write.exceptions().stream().filter(exception -> !exception.startsWith(InjectedException.class.getSimpleName()))
                .forEach(exception -> lines.add("  that step throws " + ShortForms.plain(exception)));
    }

    /** Returns the application's line in a step, if a library makes the write on its behalf. */
    private String ownLine(Write write) {
        String line = sentences.of(write.step()).location();
        boolean isOtherFile = !line.isEmpty() && !write.location().startsWith(EffectWords.file(line));
        return isOtherFile ? " (near " + line + ")" : "";
    }
}
