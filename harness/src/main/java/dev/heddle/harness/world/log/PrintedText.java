package dev.heddle.harness.world.log;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/**
 * A redirection of the standard streams: text that the application prints goes to its log, all other text to the
 * terminal.
 */
public final class PrintedText extends OutputStream {
    private final PrintStream terminal;
    private final String level;
    private final Charset charset;

    private PrintedText(PrintStream terminal, String level, Charset charset) {
        this.terminal = terminal;
        this.level = level;
        this.charset = charset;
    }

    /** Replaces both standard streams of the JVM, once. */
    public static synchronized void capture() {
        if (!(System.out instanceof Captured)) {
            System.setOut(new Captured(System.out, "OUT", "stdout.encoding"));
        }
        if (!(System.err instanceof Captured)) {
            System.setErr(new Captured(System.err, "ERR", "stderr.encoding"));
        }
    }

    private static final class Captured extends PrintStream {
        Captured(PrintStream terminal, String level, String encoding) {
            this(terminal, level, Charset.forName(System.getProperty(encoding, Charset.defaultCharset().name())));
        }

        private Captured(PrintStream terminal, String level, Charset charset) {
            super(new PrintedText(terminal, level, charset), true, charset);
        }
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        ApplicationLog log = ApplicationLog.current();
        if (log == null) {
            terminal.write(bytes, offset, length);
        } else {
            log.printed(level, new String(bytes, offset, length, charset));
        }
    }

    @Override
    public void flush() {
        terminal.flush();
    }
}
