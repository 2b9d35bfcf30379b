package dev.heddle.cli;

import dev.heddle.cli.option.OutputOptions;
import dev.heddle.cli.text.ProgressLine;
import dev.heddle.cli.text.Terminal;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.SavedFind;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the progress of a run on the terminal, and each find as soon as it is saved. */
final class TerminalListener implements RunListener {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalListener.class);

    private final Output output;
    private final ProgressLine progress;
    private final Consumer<SavedFind> finds;

    TerminalListener(Output output, OutputOptions display, Consumer<SavedFind> finds) {
        this.output = output;
        progress = new ProgressLine(output.err(), Terminal.present() && !display.quiet());
        this.finds = finds;
    }

    @Override
    public void found(SavedFind find) {
        progress.clear();
        finds.accept(find);
    }

    @Override
    public void progress(Supplier<String> status) {
        progress.update(status);
    }

    @Override
    public void note(String message) {
        progress.clear();
        output.remark(message);
    }

    @Override
    public void debug(String message) {
        LOG.debug(message);
    }

    /** Runs work and removes the progress line at its end. */
    <T> T during(Supplier<T> work) {
        try {
            return work.get();
        } finally {
            progress.clear();
        }
    }
}
