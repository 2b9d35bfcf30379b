package dev.heddle.cli;

import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.report.json.Json;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.settings.OptionGroup;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes results and messages: with {@code --json} exactly one object to standard output and
 * nothing else; otherwise human-readable text. All of it is {@link InertText}.
 */
final class Output {
    private final PrintStream out;
    private final PrintStream err;
    /** The streams without the filter, for the layout's lines. The layout filters text before it adds hyperlinks. */
    private final PrintStream unfilteredOut;
    private final PrintStream unfilteredErr;
    private final List<String> arguments;
    private final TextLayout layout;
    private boolean resultPrinted;
    /** Empty until a command that has a seed has chosen it. */
    private Optional<Seed> seed = Optional.empty();

    /** @param isGiven true if the seed is among the arguments, or false if Heddle has drawn it */
    private record Seed(long value, boolean isGiven) {}

    /** Reads the output options from the raw arguments, so that the options apply even if parsing fails. */
    Output(PrintStream out, PrintStream err, List<String> arguments, TextLayout layout) {
        unfilteredOut = out;
        unfilteredErr = err;
        this.out = InertText.printingTo(out);
        this.err = InertText.printingTo(err);
        this.arguments = arguments;
        this.layout = layout;
    }

    /** Adds the output options to a command. */
    static CommandLine withOptions(Subcommand command) {
        CommandLine line = command.parser();
        line.getCommandSpec()
                .addOption(flag("--json", "Print one JSON object, and nothing else, to standard output."))
                .addOption(flag("--quiet", "Print only the seed, the outcome and the command that replays it."))
                .addOption(flag("--debug", "Log everything, including stack traces."));
        return line;
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).description(description).userObject(OptionGroup.OUTPUT).build();
    }

    boolean json() {
        return arguments.contains("--json");
    }

    boolean quiet() {
        return arguments.contains("--quiet");
    }

    boolean debug() {
        return arguments.contains("--debug");
    }

    PrintStream err() {
        return err;
    }

    TextLayout layout() {
        return layout;
    }

    /** Wraps and prints a line of the result, unless the result is JSON. */
    void line(String line) {
        if (!json()) {
            layout.wrap(List.of(line)).forEach(unfilteredOut::println);
        }
    }

    /** Prints a line of the result without wrapping it, unless the result is JSON. */
    void verbatim(String line) {
        if (!json()) {
            out.println(line);
        }
    }

    /** Prints a line of the result that {@code --quiet} leaves out. */
    void detail(String line) {
        if (!quiet()) {
            line(line);
        }
    }

    /** Prints a headline, followed by details. */
    void paragraph(List<String> lines) {
        line(lines.get(0));
        lines.stream().skip(1).forEach(this::detail);
    }

    /**
     * Prints the first line of a search. With {@code --json} it goes to standard error if it contains a newly generated
     * seed.
     */
    void heading(String line) {
        line(line);
        if (json() && drawnSeed().isPresent()) {
            note(line);
        }
    }

    synchronized void seed(long value, boolean given) {
        seed = Optional.of(new Seed(value, given));
    }

    private synchronized Optional<Long> drawnSeed() {
        return seed.filter(one -> !one.isGiven()).map(Seed::value);
    }

    /** Returns arguments that repeat the run, with its seed. */
    synchronized List<String> argumentsWithSeed() {
        List<String> again = new ArrayList<>(arguments);
        drawnSeed().ifPresent(value -> again.add("--seed=" + value));
        return again;
    }

    /** Prints an informational message to standard error. */
    void note(String line) {
        err.println(line);
    }

    /** Prints a note prefixed with the program name. */
    void remark(String message) {
        note("heddle: " + message);
    }

    /** Prints a remark that has no command. It is wrapped, unless a program reads it or it quotes a file's lines. */
    void wrappedRemark(String message) {
        if (json() || message.contains("\n")) {
            remark(message);
        } else {
            unfilteredErr.println(String.join(System.lineSeparator(), layout.wrap(List.of("heddle: " + message))));
        }
    }

    /** Prints the result if {@code --json} was given. Ignores all calls but the first. */
    synchronized void result(Json object) {
        if (json() && !resultPrinted) {
            resultPrinted = true;
            out.println(object);
            out.flush();
        }
    }

    /** Returns the result of a command that ended early. */
    synchronized Json ended(int exit, String message) {
        Json object = JsonParts.result(exit, message);
        seed.ifPresent(one -> object.put("seed", one.value()));
        return object;
    }
}
