package dev.heddle.scenarios;

import akka.actor.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Fake;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.io.File;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Small applications that print what they observe, selected by the option {@code case}. */
final class Applications {

    private static final int PORT = 7000;

    private Applications() {}

    static Scenario scenario(Setup setup) {
        return switch (setup.option("case", "", "the case to run", "files")) {
            case "files" -> Scenario.processes(2, Applications::usesFiles);
            case "settings" -> Scenario.processes(
                    Scenario.process("n1", Applications::printsSettings, "a").property("size", "1").env("ZONE", "east"),
                    Scenario.process("n2", Applications::printsSettings, "b").property("size", "2"));
            case "sockets" -> Scenario.processes(
                    Scenario.process("n1", arguments -> serves()), Scenario.process("n2", arguments -> counts()));
            case "database" -> Scenario.processes(1, () -> connectsTo("localhost", 5432));
            case "host" -> Scenario.processes(1, () -> connectsTo("db.example.com", 5432));
            case "unreachable" -> Scenario.processes(1, () -> connectsTo("db.example.com", 5432))
                    .uses(HttpService.unreachable("tcp://db.example.com:5432"));
            case "paths" -> Scenario.processes(1, Applications::hasTwoSystems).clientsSend("/user/second", rng -> "go");
            case "jdkClient" -> Scenario.processes(1, Applications::callsRatesAndWaitsForAKey)
                    .uses(HttpService.of("http://rates", call -> new HttpReply(200, "1.08")));
            case "thread" -> Scenario.processes(1, () -> new Thread(() -> {
                System.out.println("daemon " + Thread.currentThread().isDaemon());
                LockSupport.park();
            }).start());
            case "directories" -> Scenario.processes(1, Applications::changesDirectories);
            case "unread" -> Scenario.processes(
                    Scenario.process("n1", arguments -> closesUnread()), Scenario.process("n2", arguments -> floods()));
            case "https" -> Scenario.processes(1, () -> connectsTo("api.example.com", 443))
                    .uses(HttpService.unreachable("https://api.example.com"));
            case "outlives" -> Scenario.processes(1, Applications::outlivesItsSystem);
            case "hook" -> Scenario.processes(2, Applications::hasAHook);
            case "date" ->
                Scenario.processes(1, Applications::writesTheDate).beginsAt(Instant.parse("2031-05-04T00:00:00Z"));
            case "program" -> Scenario.processes(1, () -> new ProcessBuilder("hostname").start());
            case "fake" -> usesStandIn(2);
            default -> throw new IllegalArgumentException("no such case");
        };
    }

    private static void hasAHook() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
        System.out.println("started");
        LockSupport.park();
    }

    private static void writesTheDate() {
        System.out.println(LocalDate.now());
        LockSupport.park();
    }

    private static void usesFiles(int node) throws Exception {
        Path pid = Path.of("target", "application.pid");
        System.out.println(Files.exists(pid) ? "found " + Files.readString(pid) : "first start");
        try (Writer out = new FileWriter(pid.toFile(), StandardCharsets.UTF_8)) {
            out.write("pid of n" + node);
        }
        FileChannel.open(pid, StandardOpenOption.WRITE).lock();
        File pom = new File("pom.xml");
        System.out.println("listed " + List.of(new File(".").list()).contains("pom.xml") + ", deleted " + pom.delete());
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void printsSettings(String[] arguments) throws UnknownHostException {
        Config config = ActorSystem.create("app", ConfigFactory.load(ConfigFactory.parseString(
                "zone = none, zone = ${?ZONE}"))).settings().config();
        System.out.println(String.join(" ", arguments[0], config.getString("size"), config.getString("zone"),
                InetAddress.getLocalHost().getHostName()));
    }

    private static void serves() throws IOException {
        try (ServerSocket server = new ServerSocket(PORT); Socket socket = server.accept()) {
            for (int next = socket.getInputStream().read(); next >= 0; next = socket.getInputStream().read()) {
                System.out.println("got " + next + " in second " + System.currentTimeMillis() / 1000 % 60);
            }
            System.out.println("end");
        } catch (SocketException e) {
            System.out.println(e.getMessage());
        }
        ActorSystem.create();
    }

    /** Sends the numbers 1 to 3 in the seconds 5, 7 and 9. */
    private static void counts() throws Exception {
        Thread.sleep(3_000 - System.currentTimeMillis() % 60_000);
        try (SocketChannel channel = SocketChannel.open(new InetSocketAddress("n1", PORT))) {
            for (byte i = 1; i <= 3; i++) {
                Thread.sleep(2_000);
                channel.write(new ByteBuffer[] {ByteBuffer.wrap(new byte[] {i}), null}, 0, 1);
            }
        }
        ActorSystem.create();
    }

    private static void connectsTo(String host, int port) {
        try {
            new Socket(host, port).close();
        } catch (IOException e) {
            System.out.println(e.getClass().getSimpleName());
        }
        ActorSystem.create();
    }

    private static void callsRatesAndWaitsForAKey() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://rates/eur")).build();
        System.out.println(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body());
        System.out.println("key " + System.in.read());
    }

    private static void hasTwoSystems() {
        for (String name : List.of("first", "second")) {
            ActorSystem.create(name).actorOf(Scripted.props((me, message) -> {
                if (message.equals("go")) {
                    System.out.println(name + " got it");
                }
            }), name);
        }
    }

    interface Counter {
        CompletionStage<Integer> next();
    }

    private static Scenario usesStandIn(int size) {
        Fake<Counter> counter = Scenario.fake(Counter.class, () -> {
            AtomicInteger count = new AtomicInteger();
            return () -> CompletableFuture.completedFuture(count.incrementAndGet());
        });
        return Scenario.processes(size, node -> {
            Thread.sleep(node * 2_000L);
            counter.client().next().whenComplete((number, lost) -> System.out.println(lost == null ? number : "lost"));
            ActorSystem.create();
        });
    }

    private static void changesDirectories() throws Exception {
        System.out.println("deleted " + new File("target/classes").delete());
        Files.move(Path.of("target/classes/META-INF"), Path.of("target/moved"));
        try (Stream<Path> moved = Files.walk(Path.of("target/moved"))) {
            System.out.println("moved " + moved.anyMatch(file -> file.toString().endsWith(".txt")));
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void closesUnread() throws Exception {
        try (ServerSocket server = new ServerSocket(9000); Socket socket = server.accept()) {
            Thread.sleep(5_000);
            System.out.println("available " + (socket.getInputStream().available() > 0));
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void floods() throws Exception {
        Thread.sleep(2_000);
        try (Socket socket = new Socket("n1", 9000)) {
            socket.getOutputStream().write(new byte[1_000_000]);
        } catch (SocketException e) {
            System.out.println("write failed");
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void outlivesItsSystem() {
        System.out.println("started");
        new Thread(() -> LockSupport.parkNanos(30_000_000_000L)).start();
        ActorSystem.create("temporary").terminate();
    }
}
