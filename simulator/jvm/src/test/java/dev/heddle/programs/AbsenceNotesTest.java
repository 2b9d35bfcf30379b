package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.HttpNotes;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.files.Errno;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.io.StringReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The notes about things that fail, or fail to happen, in plain JDK code. */
@ExtendWith(Rewritten.class)
class AbsenceNotesTest {
    /** Asserts that the notes have the facts, each with a source line, and change no step. Returns the notes. */
    private static String assertNotes(Simulation simulation, String... facts) {
        String plain = simulation.withSteps().transcripts(1).get(0);
        String noted = simulation.withStepNotes().transcripts(1).get(0);
        assertEquals(plain.lines().toList(), noted.lines().filter(line -> !line.matches("[A-Z_]+ .*")).toList());
        for (String fact : facts) {
            assertTrue(noted.contains(fact + " at AbsenceNotesTest.java"), fact + " is missing from\n" + noted);
        }
        return noted;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void waitsNameTheHolderAndMayNeverEnd() {
        String notes = assertNotes(new Simulation(() -> {
            ReentrantLock lock = new ReentrantLock();
            start("keeper", () -> {
                lock.lock();
                Thread.sleep(2_000);
                lock.unlock();
            });
            Thread.sleep(1_000);
            lock.lock();
            new Semaphore(0).acquire();
        }), "waits for a lock held by n1/keeper", "EXPECTATION never returns from acquire");
        assertFalse(notes.contains("never gets the lock"), notes);
    }

    @Test
    void aCaughtExceptionNamesTheOneThatItSuppresses() {
        assertNotes(new Simulation(() -> {
            try {
                IOException broken = new IOException("broken");
                broken.addSuppressed(new IllegalStateException("not closed"));
                throw broken;
            } catch (IOException expected) {
                Thread.yield();
            }
        }), "IllegalStateException: not closed)");
    }

    @Test
    void aWaitForAMonitorNamesItsClass() {
        class Account {}
        assertNotes(new Simulation(() -> {
            Account account = new Account();
            start("keeper", () -> {
                synchronized (account) {
                    Thread.sleep(2_000);
                }
            });
            Thread.sleep(1_000);
            synchronized (account) {
                Thread.yield();
            }
        }), "Account that n1/keeper holds");
    }

    @Test
    void filesAndSocketsShowTheirTextButNoTokens() {
        assertNotes(new Simulation(() -> {
            Files.writeString(Path.of("notes"), "1;eggs;0123456789abcdef01\n");
            Files.write(Path.of("index"), new byte[9]);
            Files.write(Path.of("offset"), new byte[] {0, 0, 0, 8});
            assertThrows(IOException.class, () -> Files.createFile(Path.of("index")));
            try (ServerSocket server = new ServerSocket(7000); Socket client = new Socket("localhost", 7000)) {
                write(client, "ann");
                write(client, "AUTH hunter2");
                server.accept().getInputStream().read(new byte[3]);
            }
        }), "writes \"1;eggs;…\\n\" to notes", "writes 9 bytes to index", "\"AUTH …\" to localhost",
                "writes \"ann\" to localhost", "writes 4 bytes (8) to offset",
                "reads \"ann\" from localhost", "cannot create index, which already exists");
    }

    @Test
    void signalsNameTheirThreadsAndASwallowedInterruptIsASetback() {
        String notes = assertNotes(new Simulation(() -> {
            Object lock = new Object();
            Thread main = Thread.currentThread();
            start("keeper", () -> {
                synchronized (lock) {
                    lock.notifyAll();
                    lock.wait();
                }
                main.interrupt();
            });
            Thread.sleep(1_000);
            synchronized (lock) {
                lock.notify();
            }
            try {
                Thread.sleep(1_000);
            } catch (InterruptedException e) {
                Simulation.note("swallowed");
            }
        }), "wakes no thread with notifyAll", "wakes n1/keeper with notify", "interrupts n1");
        assertTrue(notes.lines().anyMatch(note -> note.matches("SETBACK catches .*InterruptedException.*")), notes);
    }

    @Test
    void existenceTestsShowTheirOutcome() {
        assertNotes(new Simulation(() -> {
            assertFalse(Files.exists(Path.of("pages")));
            assertTrue(Files.isDirectory(Files.createDirectory(Path.of("pages"))));
            assertFalse(Files.createFile(Path.of("lock")).toFile().createNewFile());
        }), "finds that pages does not exist", "creates the directory pages", "finds that pages exists",
                "finds that lock exists");
    }

    @Test
    void aConnectionMayNeverBeAccepted() {
        String notes = assertNotes(new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                new ServerSocket(80).accept();
            } else {
                Thread.sleep(2_000);
                write(new Socket("n1", 80), "first");
                write(new Socket("n1", 80), "second");
            }
            Thread.sleep(10_000);
        }));
        assertEquals(1, notes.lines().filter(note -> note.contains("never accepts")).count(), notes);
    }

    @Test
    void aCancelledTaskIsASetback() {
        assertNotes(new Simulation(
                () -> Executors.newScheduledThreadPool(1).schedule(() -> 1, 1, TimeUnit.SECONDS).cancel(false)),
                "SETBACK cancels a scheduled task");
    }

    @Test
    void completingAFutureIsNoted() {
        assertNotes(new Simulation(() -> {
            CompletableFuture<Integer> total = new CompletableFuture<>();
            total.complete(18);
            total.complete(64);
        }), "completes a future with 18", "tries to complete a future that is already done");
    }

    @Test
    void aHalfCloseIsNotReportedAsAClose() {
        assertNotes(new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                new ServerSocket(80).accept();
            } else {
                Thread.sleep(2_000);
                new Socket("n1", 80).shutdownOutput();
            }
            Thread.sleep(10_000);
        }), "shuts down its output to n1");
    }

    private static void query(String sql) {
        StepNotes.note(Note.Kind.ACTION,
                () -> Clause.of("gets SQL from %s", StepNotes.current().siteOfLiteral(sql).location()));
    }

    @Test
    void aStatementHasTheLineOfItsAuthorAndNotOfAHelper() {
        int line = new Throwable().getStackTrace()[0].getLineNumber() + 1;
        Simulation simulation = new Simulation(() -> query("SELECT * FROM lots WHERE id = " + line));
        assertNotes(simulation, "gets SQL from AbsenceNotesTest.java:" + line);
    }

    @Test
    void aResponseShowsAWordWithANumberButNoPossiblePassword() {
        assertTrue(
                HttpNotes.response("GET /", 200, "conflict 2", Note.Site.NONE).clause().words().contains("conflict"));
        assertFalse(HttpNotes.response("GET /", 200, "sunshine,ann", Note.Site.NONE).clause().words().contains("sun"));
    }

    @Test
    void atomicsShowTheirValues() {
        assertNotes(new Simulation(() -> {
            AtomicInteger count = new AtomicInteger(3);
            count.set(count.get() + 1);
            new AtomicBoolean(true).compareAndSet(false, true);
            new AtomicReference<>().set("hunter2");
            new Semaphore(2).acquire();
        }), "sets an AtomicReference to a string", "sets the permits of a Semaphore to 1",
                "READ reads 3 from count", "WRITE sets count to 4",
                "tries to update an AtomicBoolean, which stays true");
    }

    private static final class Shop {
        final Set<String> topics = new HashSet<>();
        final Map<String, Integer> prices = new ConcurrentHashMap<>();
        final Queue<String> jobs = new ConcurrentLinkedQueue<>();
        final AtomicBoolean open = new AtomicBoolean();
        int stock;
        InetSocketAddress supplier;
    }

    @Test
    void callsAreNotedIfTheDeclaredTypeIsThreadSafe() {
        assertNotes(new Simulation(() -> {
            ConcurrentHashMap<String, Integer> prices = new ConcurrentHashMap<>();
            prices.put("tin", 2);
            ArrayBlockingQueue<Integer> jobs = new ArrayBlockingQueue<>(1);
            jobs.offer(7);
            Properties settings = new Properties();
            settings.getProperty("color");
            VarHandle stock = MethodHandles.lookup().findVarHandle(Shop.class, "stock", int.class);
            stock.setVolatile(new Shop(), 1);
        }), "WRITE calls put(\"tin\") on prices, which lacks the key", "WRITE calls offer(7) on jobs",
                "READ calls getProperty(\"color\") on settings", "WRITE calls setVolatile on stock");
    }

    @Test
    void aThreadLocalIsNamedWithoutItsValue() {
        assertNotes(new Simulation(() -> {
            ThreadLocal<String> user = new ThreadLocal<>();
            user.set("hunter2");
        }), "WRITE calls set on user, which has a separate value in each thread");
    }

    @Test
    void aStoredAddressShowsThatItIsResolved() {
        assertNotes(new Simulation(() -> new Shop().supplier = new InetSocketAddress("localhost", 80)),
                "sets supplier to localhost/127.0.0.1:80");
    }

    @Test
    void accessesAreInProgramOrderAndNameTheirReceivers() {
        String[] facts = {"add(\"gold\") on topics, which lacks the key",
            "put(\"tin\") on prices, which lacks the key",
            "add(\"gold\") on topics, which contains the key", "poll on jobs",
            "poll on jobs, which is empty", "sets open to true", "sets stock to 2"};
        String notes = assertNotes(new Simulation(() -> start("clerk", () -> {
            Shop shop = new Shop();
            shop.stock = 1;
            shop.topics.add("gold");
            shop.prices.put("tin", shop.stock + 1);
            shop.topics.add("gold");
            shop.jobs.add("sweep");
            shop.jobs.poll();
            shop.jobs.poll();
            shop.open.set(true);
            shop.stock = 2;
        })), facts);
        assertEquals(List.of(facts), Stream.of(facts).sorted(Comparator.comparing(notes::indexOf)).toList());
    }

    private static void refuse(String message) {
        throw new IllegalStateException(message);
    }

    @Test
    void exceptionsThatFuturesCatchAreSetbacks() {
        assertNotes(new Simulation(() -> {
            Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> refuse("tick"), 0, 1, TimeUnit.SECONDS);
            Executors.newFixedThreadPool(1).submit(() -> refuse("task"));
            CompletableFuture.completedFuture(1).thenRun(() -> refuse("stage"));
        }), "tick, which cancels the periodic task", "task, which its future keeps", "stage, which its future keeps");
    }

    @Test
    void tasksThatAPoolRejectsOrNeverStartsAreNoted() {
        String notes = assertNotes(new Simulation(() -> {
            ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1),
                    new ThreadPoolExecutor.DiscardPolicy());
            for (int i = 0; i < 3; i++) {
                pool.execute(() -> new Semaphore(0).acquireUninterruptibly());
            }
            pool.shutdown();
            pool.execute(() -> {});
        }), "its pool never starts", "to a full pool", "to a pool that is shut down");
        assertEquals(1, notes.lines().filter(note -> note.contains("never starts")).count(), notes);
    }

    @Test
    void anExceptionIsNotedOnceWhereItArises() {
        int line = assertThrows(IllegalStateException.class, () -> refuse("")).getStackTrace()[0].getLineNumber();
        String notes = assertNotes(new Simulation(() -> {
            try (StringReader reader = new StringReader("")) {
                refuse("handled " + reader.read());
            } catch (IllegalStateException e) {
                refuse("uncaught");
            } finally {
                Simulation.note("done");
            }
        }));
        assertEquals(1, notes.lines().filter(note -> note.matches(".*(encounters|catches).*")).count(), notes);
        assertTrue(notes.contains("handled -1, thrown at AbsenceNotesTest.java:" + line), notes);
    }

    @Test
    void loopbackConnectionsShowHttpAndFailures() {
        String notes = assertNotes(new Simulation(() -> start("peer", () -> {
            ServerSocket server = new ServerSocket(80);
            Socket client = new Socket("localhost", 80);
            Socket accepted = server.accept();
            write(client, "PUT /lease HTTP/1.1\r\n\r\nann, bob");
            write(accepted, "HTTP/1.1 409 Conflict\r\nContent-Length: 5\r\n\r\n");
            write(accepted, "taken");
            write(client, "GET /owner HTTP/1.1\r\n\r\n");
            client.setSoTimeout(1_000);
            assertThrows(IOException.class, () -> client.getInputStream().readAllBytes());
            server.close();
            new Socket("localhost", 80).close();
        })), "writes the body ann, bob", "SETBACK responds to PUT /lease with HTTP 409 (taken)",
                "never gets a response to GET /owner",
                "times out after 1000ms reading from localhost", "cannot connect to localhost (connection refused)");
        assertFalse(notes.contains("response to PUT") || notes.contains("refuses"), notes);
    }

    private static Simulation sending(String fault) {
        return new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                new ServerSocket(80).accept().getInputStream().read(new byte[100]);
            } else {
                Thread.sleep(2_000);
                Socket socket = new Socket("n1", 80);
                Thread.sleep(5_000);
                write(socket, "a message");
            }
            Thread.sleep(10_000);
        }).with("at 5s " + fault);
    }

    @Test
    void bytesThatDoNotArriveAreSetbacks() {
        assertNotes(sending("crash n1 with power loss"), "sends data to n1, which has no power");
        assertNotes(sending("split-write n2 -> n1 3 bytes"), "reads only part of what n2 wrote");
    }

    @Test
    void aFailedWriteIsASetback() {
        assertNotes(new Simulation(() -> {
            Thread.sleep(5_000);
            Files.writeString(Path.of("/tmp/value"), "1");
        }).with("at 2s storage-error n1 write"), "SETBACK gets the disk error \"" + Errno.EIO.text + "\"");
    }
}
