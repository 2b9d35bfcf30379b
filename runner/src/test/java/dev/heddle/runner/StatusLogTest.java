package dev.heddle.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StatusLogTest {
    private final BlockingQueue<String> log = new LinkedBlockingQueue<>();

    @Test
    void repeatsTheStatusUntilItIsClosed() throws InterruptedException {
        Status status = new StatusLog(log::add, Duration.ZERO, Duration.ofMillis(1));
        status.progress("7 executions");
        assertEquals("7 executions", log.poll(1, TimeUnit.MINUTES));
        assertEquals("7 executions", log.poll(1, TimeUnit.MINUTES));

        status.close();
        log.clear();
        status.progress("8 executions");
        assertNull(log.poll(20, TimeUnit.MILLISECONDS));
    }

    @Test
    void briefWorkIsNotLogged() {
        try (Status status = new StatusLog(log::add, Duration.ofHours(1), Duration.ofHours(1))) {
            status.begins("replaying");
        }
        assertNull(log.poll());
    }
}
