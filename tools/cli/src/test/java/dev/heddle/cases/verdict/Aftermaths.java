package dev.heddle.cases.verdict;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.ApplicationMain;
import dev.heddle.api.Fault;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.Actors;
import dev.heddle.cases.verdict.AfterFaults.Counter;
import dev.heddle.cases.verdict.AfterFaults.MemoryCounter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Programs whose processes, threads or tasks end after a fault, or whose errors outlast it. */
final class Aftermaths {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Aftermaths() {}

    private static ProcessScenario running(ApplicationMain main) {
        return Scenario.processes(1, main).eventually("runs", MINUTE, s -> true);
    }

    /** Returns true in each start of a node but its first. */
    private static boolean hasRestarted() throws IOException {
        return !Path.of("started").toFile().createNewFile();
    }

    private static void exitIfRestarted() throws Exception {
        boolean hasRestarted = hasRestarted();
        Thread.sleep(3_000);
        if (hasRestarted) {
            System.exit(3);
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    static ProcessScenario exitsAfterACrash() {
        return running(Aftermaths::exitIfRestarted).tolerates(Fault.CRASH);
    }

    static Scenario acceptsItsExit() {
        return exitsAfterACrash()
                .accepts("no-uncaught-exception System.exit(3)@" + Aftermaths.class.getName() + ".exitIfRestarted");
    }

    static Scenario haltsOnce() {
        return running(() -> {
            if (!hasRestarted()) {
                Runtime.getRuntime().halt(9);
            }
            Thread.sleep(Long.MAX_VALUE);
        });
    }

    static Scenario haltsWhenAskedToStop() {
        return running(() -> {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(143)));
            Thread.sleep(Long.MAX_VALUE);
        }).tolerates(Fault.SHUTDOWN);
    }

    static Scenario haltsAtADiskError() {
        return running(() -> {
            for (int turn = 0; turn < 5; turn++) {
                Thread.sleep(5_000);
                try {
                    Files.writeString(Path.of("turn"), "" + turn);
                } catch (IOException failed) {
                    Runtime.getRuntime().halt(1);
                }
            }
            Thread.sleep(Long.MAX_VALUE);
        }).tolerates(Fault.STORAGE);
    }

    static Scenario exitsWhenDowned() {
        return Scenario.processes(1, () -> {
            ActorSystem system = ActorSystem.create("shop");
            Cluster cluster = Cluster.get(system);
            cluster.join(cluster.selfAddress());
            system.registerOnTermination(() -> new Thread(() -> System.exit(1)).start());
            cluster.registerOnMemberRemoved(system::terminate);
            if (hasRestarted()) {
                cluster.registerOnMemberUp(() -> cluster.down(cluster.selfAddress()));
            }
        }).config("akka.actor.provider = cluster").runsFor(Duration.ofSeconds(20)).tolerates(Fault.CRASH);
    }

    /** Hands a call that a fault can fail to the given code. */
    private static ProcessScenario calling(Consumer<Runnable> caller) {
        var counter = Scenario.fake(Counter.class, MemoryCounter::new);
        return running(() -> {
            Counter client = counter.client();
            caller.accept(() -> client.add(1).toCompletableFuture().join());
            Thread.sleep(Long.MAX_VALUE);
        }).uses(counter).tolerates(Fault.SERVICE);
    }

    static Scenario losesAThread() {
        return calling(call -> new Thread(call).start());
    }

    static Scenario losesAPeriodicTask() {
        return calling(call -> Executors.newScheduledThreadPool(1).scheduleAtFixedRate(call, 0, 20, TimeUnit.SECONDS));
    }

    static Scenario throwsInPeriodicTasks() {
        return Scenario.processes(1, () -> {
            ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
            pool.scheduleAtFixedRate(() -> {
                throw new IllegalStateException("metrics");
            }, 5, 1, TimeUnit.SECONDS);
            pool.scheduleAtFixedRate(() -> {
                throw new ArithmeticException("outbox");
            }, 6, 1, TimeUnit.SECONDS);
        }).always("runs", s -> true);
    }

    static Scenario waitsForWorkInAPool() {
        return Scenario.processes(1, () -> {
            ExecutorService pool = Executors.newFixedThreadPool(2);
            pool.submit(() -> new LinkedBlockingQueue<String>().take());
            pool.submit(() -> new ServerSocket(7000).accept());
        }).always("runs", s -> true);
    }

    static Scenario losesATaskOfAPool() {
        return calling(call -> Executors.newFixedThreadPool(1).execute(call));
    }

    static Scenario restartsAfterAFailedStart() {
        return calling(Runnable::run);
    }

    static Scenario outlivesItsMainThread() {
        return calling(call -> {
            Executors.newFixedThreadPool(1).execute(() -> {});
            call.run();
        });
    }

    static Scenario outlivesItsMainThreadWithATimer() {
        return calling(call -> {
            Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 0, 300, TimeUnit.MILLISECONDS);
            call.run();
        });
    }

    /** Like Netty's threads, this one ends after a quiet period. A crash may come first. */
    static Scenario stopsItsThreadsLate() {
        return calling(call -> {
            ScheduledExecutorService server = Executors.newScheduledThreadPool(1);
            try {
                call.run();
            } finally {
                server.schedule(server::shutdown, 4, TimeUnit.SECONDS);
            }
        }).tolerates(Fault.CRASH);
    }

    /** After a restart, the server never works again. */
    static Scenario keepsFailingItsClient() {
        return Scenario.processes(1, () -> {
            int status = hasRestarted() ? 503 : 200;
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            });
            server.start();
        }).client("ann", session -> session.http().get("/").expect(200)).tolerates(Fault.CRASH);
    }

    /** After a restart, the only thread of a pool waits for a task behind it, while a timer keeps the node busy. */
    static Scenario starvesItsPool() {
        return running(() -> {
            ExecutorService pool = Executors.newFixedThreadPool(1);
            if (hasRestarted()) {
                pool.submit(() -> pool.submit(() -> {}).get());
            }
            while (true) {
                Thread.sleep(10_000);
            }
        }).tolerates(Fault.CRASH, Fault.PAUSE);
    }

    /** The main method is a worker's loop, so its exception is not that of a failed start. */
    static Scenario diesOfAPause() {
        return running(() -> {
            while (true) {
                long beforeNanos = System.nanoTime();
                Thread.sleep(1_000);
                if (System.nanoTime() - beforeNanos > TimeUnit.SECONDS.toNanos(5)) {
                    throw new TimeoutException("the lease has expired");
                }
            }
        }).tolerates(Fault.CRASH, Fault.PAUSE);
    }

    private static final class Desk extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("wait", command -> new CompletableFuture<>().join()).build();
        }
    }

    static Scenario ignoresACommand() {
        var desk = Actors.node("desk", n -> new Desk());
        return Scenario.of(desk).clientsSend(desk, rng -> "get").check(Property.noUnhandledMessages())
                .tolerates(Fault.CRASH);
    }

    static Scenario blocksInAHandler() {
        var desk = Actors.node("desk", n -> new Desk());
        return Scenario.of(desk).clientsSend(desk, rng -> "wait");
    }

    /** Like Spring Boot with Tomcat, it tells its server's thread to stop, and does not wait for that. */
    static Scenario stopsItsThreadsAfterAFailedStart() {
        return calling(call -> {
            ExecutorService server = Executors.newFixedThreadPool(1);
            server.execute(() -> {});
            try {
                call.run();
            } finally {
                server.shutdown();
            }
        });
    }
}
