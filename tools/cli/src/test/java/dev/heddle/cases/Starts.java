package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.japi.pf.PFBuilder;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.ApplicationMain;
import dev.heddle.api.EventKind;
import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import scala.concurrent.Await;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;

/** Applications that fail to start in the usual ways, and others that only look like them. */
@SuppressWarnings("restricted")
final class Starts {
    private static final class Root extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("start", start -> {
                getContext().getSystem().log().error("the key is missing");
                getContext().getSystem().terminate();
            }).build();
        }
    }

    private static Scenario of(ApplicationMain main) {
        return Scenario.processes(Scenario.process("app", arguments -> main.run())).runsFor(Duration.ofSeconds(40));
    }

    private static boolean reachesDatabase() {
        try (Socket socket = new Socket("db", 5432)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static void serve(String status) throws IOException {
        try (ServerSocket server = new ServerSocket(8080)) {
            while (true) {
                try (Socket client = server.accept()) {
                    client.getOutputStream().write(
                            ("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
                    client.getInputStream().readNBytes(4);
                }
            }
        }
    }

    Scenario terminatesItsSystem() {
        return of(() -> ActorSystem.create("app").actorOf(Props.create(Root.class, Root::new)).tell("start", null))
                .tolerates(Fault.CRASH);
    }

    Scenario givesUpSilently() {
        return of(Starts::reachesDatabase);
    }

    Scenario retriesForEver() {
        return of(() -> {
            while (!reachesDatabase()) {
                Thread.sleep(1_000);
            }
        }).tolerates(Fault.PAUSE);
    }

    Scenario exitsOnAnotherThread() {
        return of(() -> new Thread(() -> Runtime.getRuntime().exit(3)).start());
    }

    Scenario exitsInAFuture() {
        return of(() -> new Thread(new FutureTask<>(() -> Runtime.getRuntime().exit(3), null)).start());
    }

    Scenario printsItsError() {
        return of(() -> new IOException("no space").printStackTrace());
    }

    Scenario lacksALoggingBackend() {
        return of(() -> {
            System.err.println("SLF4J: Failed to load class \"org.slf4j.impl.StaticLoggerBinder\".");
            System.err.println("cannot bind");
        });
    }

    /** Prints an error as Logback does. */
    Scenario logsAStackTrace() {
        return of(() -> System.out.print("""
                ERROR giving up
                java.lang.IllegalStateException: no pool
                \tat shop.Pool.open(Pool.java:7)
                Caused by: java.sql.SQLException: no driver
                \t... 1 more
                """));
    }

    Scenario lacksASetting() {
        return of(() -> new Thread(() -> ConfigFactory.empty().getInt("port")).start());
    }

    Scenario probesItsMachineAndLacksASetting() {
        return of(() -> {
            assertThrows(Exception.class, () -> new ProcessBuilder("tput").start());
            ConfigFactory.load().getInt("port");
        });
    }

    Scenario lingers() {
        return of(() -> {
            LoggerFactory.getLogger("app").error("cannot bind");
            Thread.sleep(Long.MAX_VALUE);
        });
    }

    Scenario oneOfTwoFails() {
        return Scenario.processes(Scenario.process("web", arguments -> serve("200 OK")),
                Scenario.process("worker", arguments -> reachesDatabase()));
    }

    Scenario oneOfTwoHangs() {
        return Scenario.processes(Scenario.process("web", arguments -> serve("200 OK")),
                Scenario.process("hung", arguments -> Thread.sleep(Long.MAX_VALUE)))
                .clientsSend(rng -> "GET /").runsFor(Duration.ofSeconds(20));
    }

    Scenario warnsOfARetry() {
        return of(() -> System.getLogger("app").log(System.Logger.Level.WARNING, "retrying", new IOException()));
    }

    private static void fail() {
        throw new IllegalStateException("no key");
    }

    Scenario failsInAFuture() {
        return of(() -> {
            CompletableFuture.runAsync(Starts::fail).thenRun(() -> {});
            Thread.sleep(1_000);
        });
    }

    Scenario failsInAnExecutor() {
        return of(() -> Executors.newSingleThreadExecutor().submit(Starts::fail));
    }

    Scenario failsInAForkJoinTask() {
        return of(() -> {
            ForkJoinPool.commonPool().submit(Starts::fail);
            Thread.sleep(1_000);
        });
    }

    Scenario joinsAFailedForkJoinTask() {
        return of(
                () -> assertThrows(IllegalStateException.class, ForkJoinPool.commonPool().submit(Starts::fail)::join));
    }

    private static Future<Object> failingScalaFuture() {
        return Future$.MODULE$.apply(() -> {
            fail();
            return null;
        }, ExecutionContext.global()).map(value -> value, ExecutionContext.global());
    }

    Scenario failsInAScalaFuture() {
        return of(() -> {
            failingScalaFuture();
            Thread.sleep(1_000);
        });
    }

    Scenario handlesAFailedScalaFuture() {
        return of(() -> {
            failingScalaFuture().onComplete(result -> null, ExecutionContext.global());
            Thread.sleep(1_000);
        });
    }

    Scenario recoversAFailedScalaFuture() {
        return of(() -> {
            failingScalaFuture().recover(new PFBuilder<Throwable, Object>().matchAny(thrown -> "").build(),
                    ExecutionContext.global());
            Thread.sleep(1_000);
        });
    }

    Scenario awaitsAFailedScalaFuture() {
        return of(() -> assertThrows(IllegalStateException.class,
                () -> Await.result(failingScalaFuture(), scala.concurrent.duration.Duration.Inf())));
    }

    Scenario waitsForEver() {
        return of(() -> new CountDownLatch(1).await());
    }

    Scenario handlesAFailedFuture() {
        return of(() -> CompletableFuture.runAsync(Starts::fail).handle((done, thrown) -> "default").join());
    }

    Scenario handlesAFailedTask() {
        return of(() -> Executors.newSingleThreadExecutor()
                .invokeAny(List.of(Executors.callable(Starts::fail), () -> "default")));
    }

    Scenario neverJoins() {
        return of(() -> ActorSystem.create("app", ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.cluster.min-nr-of-members = 2
                """)));
    }

    /** Three nodes that form a cluster only if they all reach each other. */
    Scenario cluster() {
        return Scenario.processes(3, () -> ActorSystem.create("app", ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.cluster.min-nr-of-members = 3
                akka.cluster.seed-nodes = ["akka://app@n1:2551", "akka://app@n2:2551", "akka://app@n3:2551"]
                """))).runsFor(Duration.ofSeconds(40)).tolerates(Fault.PARTITION);
    }

    Scenario acceptsButNeverAnswers() {
        return of(() -> {
            try (ServerSocket server = new ServerSocket(8080)) {
                while (true) {
                    server.accept().close();
                }
            }
        }).clientsSend(rng -> "GET /");
    }

    Scenario exitsAfterItsWork() {
        return of(() -> {
            Files.writeString(Path.of("report"), "done");
            Runtime.getRuntime().exit(0);
        });
    }

    Scenario printsItsUsage() {
        return of(() -> {
            System.out.println("usage: app FILE");
            Runtime.getRuntime().exit(0);
        });
    }

    Scenario exitsAfterServing() {
        return of(() -> {
            CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().exit(1));
            new Thread(new FutureTask<Void>(() -> {
                serve("200 OK");
                return null;
            })).start();
        }).clientsSend(rng -> "GET /");
    }

    Scenario servesOnlyErrors() {
        return of(() -> serve("503 Unavailable")).clientsSend(rng -> "GET /");
    }

    Scenario findsNoPage() {
        return of(() -> serve("404 Not Found")).clientsSend(rng -> "GET /");
    }

    Scenario onlyRedirects() {
        return of(() -> serve("302 Found")).clientsSend(rng -> "GET /");
    }

    Scenario findsSomePages() {
        return Scenario.processes(Scenario.process("full", arguments -> serve("200 OK")),
                Scenario.process("empty", arguments -> serve("404 Not Found"))).clientsSend(rng -> "GET /");
    }

    Scenario servesDespiteAMissingPeer() {
        return of(() -> {
            LoggerFactory.getLogger("app").error("metrics are on: {}", reachesDatabase());
            serve("200 OK");
        }).clientsSend(rng -> "GET /");
    }

    Scenario isReadyDespiteAnError() {
        return lingers().readyWhen(states -> true);
    }

    Scenario batchJob() {
        return of(() -> Files.writeString(Path.of("report"), "done")).tolerates(Fault.CRASH);
    }

    Scenario startsTheSecondTime() {
        return of(() -> {
            if (Files.exists(Path.of("migrated"))) {
                serve("200 OK");
            }
            Files.createFile(Path.of("migrated"));
            LoggerFactory.getLogger("app").error("the schema was missing");
        });
    }

    Scenario onlyComputes() {
        return Scenario.processes(1, () -> System.out.println(6 * 7));
    }

    Scenario exitsAfterAProbe() {
        return of(() -> {
            try {
                System.loadLibrary("optional");
            } catch (UnsatisfiedLinkError absent) {
                System.out.println("using the Java implementation");
            }
            System.err.println("the key is missing");
            System.exit(3);
        });
    }

    /** Leaves its messages to a library, as a Play service does. */
    Scenario findsItsOwnPidFile() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            if (!new File("pid").createNewFile()) {
                List.of("reading the settings", "the application is already running").forEach(System.err::println);
                System.exit(1);
            }
            serve("200 OK");
        })).clientsSend(random -> "GET /").check(Property.staysAvailable(Duration.ofMinutes(1))).tolerates(Fault.CRASH);
    }

    Scenario servesAfterASilentExit() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            boolean isFirstStart = new File("installed").createNewFile();
            Thread.sleep(10);
            if (!isFirstStart) {
                serve("200 OK");
            }
        })).clientsSend(random -> "GET /");
    }

    Scenario givesUpSilentlyAfterABlockedCall() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            Thread.sleep(10);
            assertThrows(UnsatisfiedLinkError.class, () -> System.loadLibrary("database"));
            assertThrows(Exception.class, () -> new ProcessBuilder("uname").start());
        })).clientsSend(random -> "GET /");
    }

    private static void probeTerminal() {
        assertThrows(IOException.class, () -> new ProcessBuilder("stty").start());
    }

    private static Scenario server(ApplicationMain main) {
        return of(main).clientsSend(random -> "GET /");
    }

    Scenario printsItsUsageAfterAProbe() {
        return server(() -> {
            probeTerminal();
            Thread.sleep(10);
            IntStream.rangeClosed(1, 10).forEach(line -> System.out.println("banner " + line));
            System.out.println("usage: app FILE");
        });
    }

    Scenario printsABlockedCall() {
        return server(() -> {
            try {
                new ProcessBuilder("git").start();
            } catch (IOException e) {
                System.err.println("fatal: " + e.getMessage());
                System.exit(1);
            }
        });
    }

    Scenario printsAnErrorAndNeverListens() {
        return server(() -> {
            System.err.println("the key is missing");
            Thread.sleep(Long.MAX_VALUE);
        }).runsFor(Duration.ofMinutes(2));
    }

    Scenario failsBesideATalkativePeer() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            System.err.println("the key is missing");
            Thread.sleep(3_000);
            System.exit(3);
        }), Scenario.process("peer", arguments -> {
            while (true) {
                System.out.println("tick");
                Thread.sleep(100);
            }
        }));
    }

    /** The counter outlives an execution. */
    Scenario startsOnlyOnce() {
        AtomicInteger starts = new AtomicInteger();
        return server(() -> {
            Thread.sleep(10);
            if (starts.incrementAndGet() == 1) {
                serve("200 OK");
            }
            System.err.println("ERROR already registered");
        });
    }

    Scenario throwsAtARestartAfterAProbe() {
        return server(() -> {
            probeTerminal();
            if (!new File("pid").createNewFile()) {
                throw new IllegalStateException("already running");
            }
            serve("200 OK");
        }).tolerates(Fault.CRASH);
    }

    Scenario probesItsMachineInEachJob() {
        return of(() -> assertThrows(UnsatisfiedLinkError.class, () -> System.loadLibrary("optional")));
    }

    Scenario alwaysThrows() {
        return of(() -> {
            throw new IllegalStateException("no key");
        });
    }

    /** The main method notices a fault within its first second. */
    Scenario throwsAfterAFault() {
        return of(() -> {
            for (long last = System.currentTimeMillis();; last = System.currentTimeMillis()) {
                Thread.sleep(10);
                if (System.currentTimeMillis() < last) {
                    throw new IllegalStateException("the clock went back");
                }
            }
        }).runsFor(Duration.ofMillis(900)).tolerates(Fault.SKEW).weight(EventKind.SKEW, 5);
    }

    Scenario exitsInSomeExecutions() {
        return of(() -> {
            if (Math.random() < 0.1) {
                Runtime.getRuntime().exit(1);
            }
            Thread.sleep(Long.MAX_VALUE);
        });
    }
}
