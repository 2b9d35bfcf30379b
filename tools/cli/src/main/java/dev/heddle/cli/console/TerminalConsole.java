package dev.heddle.cli.console;

import dev.heddle.cli.report.Shortened;
import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.command.Interpreter;
import dev.heddle.debugger.command.Screen;
import dev.heddle.debugger.command.Style;
import dev.heddle.harness.support.text.InertText;
import java.io.IOException;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;

/**
 * An interactive terminal with line editing, history and completion. Ctrl-C clears the line or interrupts the running
 * command; Ctrl-D ends the session.
 */
public final class TerminalConsole implements Screen, AutoCloseable {
    /** The JLine provider that uses stty; the others need native libraries. */
    private static final String PROVIDER = "exec";

    private final Terminal terminal;
    private final boolean coloured = System.getenv("NO_COLOR") == null;

    /**
     * Opens the terminal.
     *
     * @param interrupt called on another thread if Ctrl-C is pressed while a command runs
     */
    public TerminalConsole(Runnable interrupt) throws IOException {
        terminal = TerminalBuilder.builder().name("heddle").system(true).provider(PROVIDER).dumb(false).build();
        terminal.handle(Terminal.Signal.INT, signal -> interrupt.run());
    }

    /** Reads and runs commands until the session ends. */
    public void run(Interpreter interpreter) {
        LineReader reader = reader(interpreter);
        boolean goesOn = true;
        while (goesOn) {
            String prompt = styled(AttributedStyle.BOLD, "heddle " + interpreter.position() + "> ");
            try {
                goesOn = interpreter.execute(reader.readLine(prompt));
            } catch (DebuggerException mistake) {
                show(Style.ALERT, mistake.getMessage());
            } catch (UserInterruptException cleared) {
                // The current line is discarded.
            } catch (EndOfFileException end) {
                return;
            }
        }
    }

    private LineReader reader(Interpreter interpreter) {
        DefaultParser words = new DefaultParser();
        words.setEscapeChars(null);
        words.setQuoteChars(null);
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .parser(words)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.AUTO_FRESH_LINE, true)
                .completer((line, parsed, candidates) -> interpreter
                        .completions(parsed.line().substring(0, parsed.cursor()))
                        .forEach(word -> candidates.add(new Candidate(word))))
                .build();
    }

    @Override
    public void show(Style style, String line) {
        String shown = style == Style.TEXT ? line : Shortened.line(line);
        terminal.writer().println(styled(attributes(style), shown));
        terminal.flush();
    }

    private static AttributedStyle attributes(Style style) {
        return switch (style) {
            case TEXT -> AttributedStyle.DEFAULT;
            case EVENT -> AttributedStyle.BOLD;
            case EFFECT -> AttributedStyle.DEFAULT.foreground(AttributedStyle.CYAN);
            case ALERT -> AttributedStyle.BOLD.foreground(AttributedStyle.RED);
            case NOTE -> AttributedStyle.DEFAULT.foreground(AttributedStyle.YELLOW);
        };
    }

    private String styled(AttributedStyle style, String text) {
        String inert = InertText.of(text);
        return coloured ? new AttributedString(inert, style).toAnsi(terminal) : inert;
    }

    @Override
    public void close() {
        try {
            terminal.close();
        } catch (IOException e) {
            // The terminal is closed, so there is nothing to restore.
        }
    }
}
