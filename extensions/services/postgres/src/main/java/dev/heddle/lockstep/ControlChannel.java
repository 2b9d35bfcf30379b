package dev.heddle.lockstep;

import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.search.watchdog.Watchdog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The connection to the preloaded library in one process. A message consists of a kind and two numbers. */
final class ControlChannel {
    private static final int MESSAGE_BYTES = 3 * Long.BYTES;
    private static final int BUFFERED_MESSAGES = 16;
    private static final long SAMPLE_MILLIS = 500;

    /** The messages to a process, in the same order as in {@code lockstep.c}. */
    enum OrderKind {
        RUN, ACCEPT, REAP, SNAPSHOT, DISCARD, INTERRUPT
    }

    /** The messages from a process, in the same order as in {@code lockstep.c}, plus process exit. */
    enum ReportKind {
        BLOCKED, FORKED, SIGNALED, TCP_OPTION, REFUSED, COMMITTING, COMMITTED, ENDED
    }

    record ProcessReport(ReportKind kind, long first, long second) {}

    final long realPid;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ByteBuffer input = buffer(BUFFERED_MESSAGES).flip();

    ControlChannel(SocketChannel channel, Selector selector, long realPid) throws IOException {
        this.channel = channel;
        this.realPid = realPid;
        key = channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    }

    private static ByteBuffer buffer(int messages) {
        return ByteBuffer.allocate(messages * MESSAGE_BYTES).order(ByteOrder.nativeOrder());
    }

    void send(OrderKind kind, long argument) {
        try {
            channel.write(buffer(1).putLong(kind.ordinal()).putLong(argument).putLong(0).flip());
        } catch (IOException ended) {
            // Ignore the error: the next read detects that the process has exited.
        }
    }

    /**
     * Waits for the next report.
     *
     * @throws RunawayException if the process computes or sleeps for longer than one step may take
     */
    ProcessReport receive() throws IOException {
        key.interestOps(SelectionKey.OP_READ);
        Duration cpuAtFirst = null;
        Duration asleep = Duration.ZERO;
        while (input.remaining() < MESSAGE_BYTES) {
            if (key.selector().select(this::muteIfForeign, SAMPLE_MILLIS) == 0) {
                Duration cpu =
                        ProcessHandle.of(realPid).flatMap(own -> own.info().totalCpuDuration()).orElse(Duration.ZERO);
                if (cpuAtFirst == null) {
                    cpuAtFirst = cpu;
                }
                asleep = asleep.plusMillis(isAsleep() ? SAMPLE_MILLIS : 0);
                if (cpu.minus(cpuAtFirst).plus(asleep).toNanos() > Watchdog.stepLimitNanos()) {
                    throw new RunawayException("worked for " + Form.seconds(Watchdog.stepLimitNanos()));
                }
            } else if (!fill()) {
                return new ProcessReport(ReportKind.ENDED, 0, 0);
            }
        }
        return new ProcessReport(ReportKind.values()[(int) input.getLong()], input.getLong(), input.getLong());
    }

    /** Stops polling a process that was killed while suspended, because its channel would stay readable forever. */
    private void muteIfForeign(SelectionKey ready) {
        if (ready != key) {
            ready.interestOps(0);
        }
    }

    private boolean fill() {
        try {
            return channel.read(input.compact()) >= 0;
        } catch (IOException reset) {
            return false;
        } finally {
            input.flip();
        }
    }

    /** Returns true if the process is blocked in a call that the library does not intercept. */
    private boolean isAsleep() {
        try {
            return Files.readString(Path.of("/proc", Long.toString(realPid), "stat")).contains(") S ");
        } catch (IOException ended) {
            return false;
        }
    }

    void close() throws IOException {
        channel.close();
    }
}
