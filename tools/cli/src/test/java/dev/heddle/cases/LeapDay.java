package dev.heddle.cases;

import dev.heddle.api.Scenario;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A process and a test that fail on 29 February. */
public final class LeapDay {
    public static Scenario scenario() {
        return Scenario.processes(1, LeapDay::serve).beginsAt(Instant.parse("2031-05-04T00:00:00Z"));
    }

    @Test
    void renews() {
        nextYear();
    }

    private static void serve() {
        new Thread(() -> {
            nextYear();
            LockSupport.park();
        }).start();
    }

    private static void nextYear() {
        LocalDate today = LocalDate.now();
        System.out.println(LocalDate.of(today.getYear() + 1, today.getMonth(), today.getDayOfMonth()));
    }
}
