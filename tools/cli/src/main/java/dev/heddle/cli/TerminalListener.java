package dev.heddle.cli;

import dev.heddle.minimizer.explanation.Story;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.SavedFind;
import dev.heddle.runner.StatusDisplay;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the progress of a run on the terminal, and each find as soon as it is saved.
 *
 * @param finds prints a find
 */
record TerminalListener(Output output, StatusDisplay status, Consumer<SavedFind> finds) implements RunListener {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalListener.class);

    @Override
    public void found(SavedFind find) {
        finds.accept(find);
    }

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
    public void debug(String message) {
        LOG.debug(message);
    }

    @Override
    public void explained(Story story) {
        Stream.of(List.of(""), story.lines(), List.of("")).flatMap(List::stream).forEach(output::detail);
    }
}
