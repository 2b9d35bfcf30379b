package dev.heddle.cli;

import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.StatusDisplay;
import java.util.List;
import java.util.stream.Stream;

/** Shows the progress of a run on the terminal, and each explanation as soon as it is known. */
record TerminalListener(Output output, StatusDisplay status) implements RunListener {
    @Override
    public void progress(String lines) {
        status.progress(lines);
    }

    @Override
    public void begins(String work) {
        status.begins(work);
    }

    @Override
    public void note(String message) {
        output.remark(message);
    }

    @Override
    public void explained(Explanation explanation) {
        Stream.of(List.of(""), explanation.lines(), List.of("")).flatMap(List::stream).forEach(output::detail);
    }
}
