package dev.heddle.cases;

import akka.actor.ActorSystem;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A process and a test that fail if Akka's own scheduler runs. */
public final class OwnScheduler {
    public static Scenario scenario() {
        return Scenario.processes(1, () -> {
            ActorSystem system = ActorSystem.create();
            system.scheduler().scheduleOnce(Duration.ofSeconds(1),
                    () -> new Thread(() -> requireReplacement(system)).start(), system.dispatcher());
        }).runsFor(Duration.ofSeconds(3));
    }

    @Test
    void waitsForATimer() throws InterruptedException {
        ActorSystem system = ActorSystem.create();
        CountDownLatch fired = new CountDownLatch(1);
        system.scheduler().scheduleOnce(Duration.ofSeconds(1), fired::countDown, system.dispatcher());
        fired.await();
        system.terminate();
        requireReplacement(system);
    }

    private static void requireReplacement(ActorSystem system) {
        if (system.scheduler().getClass().getSimpleName().equals("LightArrayRevolverScheduler")) {
            throw new IllegalStateException("the real scheduler runs");
        }
    }
}
