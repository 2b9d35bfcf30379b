package dev.heddle.scenarios;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A process that ends two seconds after its first start. It prints the reason of its coordinated shutdown, whether it
 * still runs a second after its end, and whether it starts again.
 */
final class Endings {
    private static final String PINNED = """
            pinned {
              type = PinnedDispatcher
              executor = thread-pool-executor
              thread-pool-executor.allow-core-timeout = off
            }
            """;

    private Endings() {}

    static Scenario scenario(Setup setup) {
        String cause = setup.option("cause", "", "what ends the process", "nothing");
        String settings = setup.option("settings", "", "Akka's settings", "");
        return Scenario.processes(1, () -> {
            Path started = Path.of("started");
            if (Files.exists(started)) {
                System.out.println("restarted");
                ActorSystem.create("app");
            } else {
                Files.createFile(started);
                run(ActorSystem.create("app", ConfigFactory.parseString(PINNED + "akka { " + settings + " }")), cause);
            }
        });
    }

    private static void run(ActorSystem system, String cause) throws InterruptedException {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        shutdown.addTask(CoordinatedShutdown.PhaseServiceStop(), "print", () -> {
            System.out.println(shutdown.getShutdownReason().orElseThrow().getClass().getSimpleName().replace("$", ""));
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        ActorRef printer = system.actorOf(Scripted.props((me, message) -> {
            if (message.equals("late")) {
                System.out.println("still runs");
            }
        }));
        Thread.sleep(2_000 - System.currentTimeMillis() % 60_000);
        system.scheduler().scheduleOnce(Duration.ofSeconds(1), printer, "late", system.dispatcher(), null);
        switch (cause) {
            case "exit" -> System.exit(0);
            case "actor" -> system.actorOf(Scripted.props((me, message) -> fail()));
            case "pinned" -> system.actorOf(Scripted.props((me, message) -> fail()).withDispatcher("pinned"));
            case "task" -> system.dispatcher().execute(Endings::fail);
            case "memory" -> system.actorOf(Scripted.props((me, message) -> {
                throw new OutOfMemoryError("Java heap space");
            }));
            default -> {}
        }
    }

    private static void fail() {
        throw new NoSuchFieldError("renamed");
    }
}
