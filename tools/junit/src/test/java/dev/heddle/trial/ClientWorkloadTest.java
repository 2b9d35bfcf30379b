package dev.heddle.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each kind of workload passes a correct server, and fails a broken one. */
@Tag("long")
class ClientWorkloadTest {
    private static final Path FILE = Path.of("/values");
    private static final int PORT = 7000;

    /** A store that serves all workloads from one list of numbers. Its file has a line for each change. */
    private static final class Store {
        private final List<Integer> values = new ArrayList<>();
        private final boolean isDurable;

        Store(boolean isDurable) throws IOException {
            this.isDurable = isDurable;
            for (String line : Files.exists(FILE) ? Files.readAllLines(FILE) : List.<String>of()) {
                values.add(Integer.valueOf(line));
            }
        }

        synchronized void add(int value) throws IOException {
            if (isDurable) {
                Files.writeString(FILE, value + "\n", CREATE, APPEND, SYNC);
            }
            values.add(value);
        }

        synchronized Result perform(Operation operation) throws IOException {
            if (operation.type().equals("read")) {
                return Result.ok(values);
            }
            if (operation.type().equals("dequeue")) {
                // The file keeps the value, so a restart delivers it again.
                return values.isEmpty() ? Result.ok() : Result.ok(values.remove(0));
            }
            add(operation.value());
            return Result.ok();
        }
    }

    private static Scenario inOneNode(ClientWorkload workload, boolean isDurable) {
        return Scenario.processes(1, () -> serve(workload, isDurable))
                .workload(workload).tolerates(Fault.CRASH);
    }

    private static void serve(ClientWorkload workload, boolean isDurable) throws Exception {
        workload.serve(new Store(isDurable)::perform);
        new CountDownLatch(1).await();
    }

    private static Scenario setOfStrangers() {
        ClientWorkload set = ClientWorkload.set();
        return Scenario.processes(2, () -> serve(set, true)).workload(set);
    }

    private static Scenario listOverSockets(boolean isDurable) {
        return Scenario.processes(1, () -> listen(new Store(isDurable)))
                .workload(ClientWorkload.list().throughClients(2, () -> ClientWorkloadTest::call))
                .tolerates(Fault.CRASH, Fault.PARTITION);
    }

    private static void listen(Store store) throws IOException {
        ServerSocket server = new ServerSocket(PORT);
        while (true) {
            Socket socket = server.accept();
            new Thread(() -> reply(store, socket)).start();
        }
    }

    private static void reply(Store store, Socket accepted) {
        try (Socket socket = accepted) {
            socket.setSoTimeout(5000);
            String[] words = readLine(socket).split(" ");
            Result result = store.perform(new Operation(words[0], 1, Integer.parseInt(words[1]), 0, ""));
            socket.getOutputStream().write((result.values() + "\n").getBytes(UTF_8));
        } catch (IOException clientIsGone) {
            // The client's operation has an unknown outcome.
        }
    }

    private static Result call(Operation operation) throws IOException {
        try (Socket socket = new Socket("n1", PORT)) {
            socket.setSoTimeout(5000);
            socket.getOutputStream().write((operation.type() + " " + operation.value() + "\n").getBytes(UTF_8));
            return Result.ok(Arrays.stream(readLine(socket).split("\\D")).filter(word -> !word.isEmpty())
                    .map(Integer::valueOf).toList());
        }
    }

    private static String readLine(Socket socket) throws IOException {
        String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        if (line == null) {
            throw new IOException("the connection was closed");
        }
        return line;
    }

    private static void assertPasses(ScenarioSupplier scenario) {
        Heddle.settings().executions(15).fuzz(scenario);
    }

    private static void assertFails(String headline, ScenarioSupplier scenario) {
        String message =
                assertThrows(AssertionError.class, () -> Heddle.settings().executions(15).fuzz(scenario)).getMessage();
        assertTrue(message.contains(headline), message);
    }

    @Test
    void aListThroughTheSystemsOwnClient() {
        assertPasses(() -> listOverSockets(true));
        assertFails("linearizability violated", () -> listOverSockets(false));
    }

    @Test
    void aSetMustKeepItsValuesAndAgreeOnThem() {
        assertPasses(() -> inOneNode(ClientWorkload.set(), true));
        assertFails("set-converges violated", () -> inOneNode(ClientWorkload.set(), false));
        assertFails("set-converges violated", ClientWorkloadTest::setOfStrangers);
    }

    @Test
    void aQueueThatRedeliversIsOnlyAtLeastOnce() {
        assertPasses(() -> inOneNode(ClientWorkload.atLeastOnceQueue(), true));
        assertFails("queue-delivers violated", () -> inOneNode(ClientWorkload.atLeastOnceQueue(), false));
        assertFails("queue-delivers violated", () -> inOneNode(ClientWorkload.exactlyOnceQueue(), true));
    }
}
