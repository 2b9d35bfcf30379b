package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/**
 * A server forces two copies of a counter to a file, and checks them when it starts. A crash between the two writes
 * leaves different copies.
 */
final class TwoCopies {
    private static final Path FILE = Path.of("/var/lib/counter/value");

    private static void serve(LongUnaryOperator acknowledged, boolean expectsEqual) throws Exception {
        Files.createDirectories(FILE.getParent());
        try (FileChannel file = FileChannel.open(
                FILE, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer stored = ByteBuffer.allocate(16);
            file.read(stored, 0);
            long value = stored.getLong(0);
            if (value < acknowledged.applyAsLong(0) || expectsEqual && value != stored.getLong(8)) {
                throw new IllegalStateException("file contents do not match the acknowledged write");
            }
            while (true) {
                value++;
                for (int position = 0; position <= 8; position += 8) {
                    file.write(ByteBuffer.allocate(8).putLong(0, value), position);
                    file.force(true);
                }
                acknowledged.applyAsLong(value);
                Thread.sleep(2000);
            }
        }
    }

    static Scenario scenario(Setup setup) {
        boolean expectsEqual = setup.bug("expects-equal", "the start fails if the copies differ");
        var acknowledged = Scenario.fake(LongUnaryOperator.class, () -> {
            AtomicLong highest = new AtomicLong();
            return value -> highest.accumulateAndGet(value, Math::max);
        });
        return Scenario.processes(Scenario.process("server", arguments -> serve(acknowledged.client(), expectsEqual)))
                .uses(acknowledged)
                .sometimes("stored", s -> s.of(acknowledged).applyAsLong(0) > 1)
                .tolerates(Fault.CRASH, Fault.STORAGE, Fault.OUTAGE);
    }
}
