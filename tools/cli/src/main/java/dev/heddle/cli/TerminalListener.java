package dev.heddle.cli;

import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.json.Json;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.StatusDisplay;
import dev.heddle.runner.process.Launch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Shows the progress of a run on the terminal, and each verdict as soon as it is known. */
final class TerminalListener implements RunListener {
    private final Output output;
    private final StatusDisplay status;
    private final boolean printsExplanations;
    private final LongAdder explainingNanos = new LongAdder();
    private final List<String> headlines = new ArrayList<>();

    /** @param printsExplanations false if the command prints them later, in an order that workers cannot affect */
    TerminalListener(Output output, StatusDisplay status, boolean printsExplanations) {
        this.output = output;
        this.status = status;
        this.printsExplanations = printsExplanations;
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
        output.wrappedRemark(message);
    }

    /** Records a headline that the command has printed. If it is the only one, its explanation does not repeat it. */
    void printed(String headline) {
        headlines.add(headline);
    }

    @Override
    public void failed(String verdict) {
        if (printsExplanations) {
            boolean known = headlines.equals(List.of(verdict));
            output.detail(known || headlines.size() != 1 ? "" : "after minimizing:");
            if (!known) {
                output.detail(verdict);
            }
        } else if (Launch.isInBuild()) {
            output.note(Launch.PROGRESS + verdict);
        } else if (!output.json()) {
            note(verdict + "; looking for the cause");
        }
    }

    @Override
    public void explained(Explanation explanation, Function<String, Optional<Path>> sources, long nanos) {
        explainingNanos.add(nanos);
        output.layout().addLocations(explanation, sources);
        if (printsExplanations) {
            explanation.lines().stream().skip(1).forEach(output::detail);
            output.detail("");
        }
    }

    /** Adds the time that all workers have spent on explaining to a result. */
    Json withExplainingTime(Json result) {
        return result.put("explainingSeconds", Json.rounded(explainingNanos.sum() / 1e9));
    }
}
