package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.programs.TcpPrograms.done;
import static dev.heddle.programs.TcpPrograms.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The kernel keeps running while its process is paused. In each program, n1 is paused from second 1 to second 11. */
@ExtendWith(Rewritten.class)
class PausedProcessTest {
    private static final int PORT = 7000;

    private static Simulation pausing(Program server, Program client) {
        return new Simulation(2, () -> {
            if (SimulatedProcess.current().node().index() == 0) {
                server.run();
            } else {
                Thread.sleep(2_500);
                client.run();
            }
        }).with("at 1s pause n1 10s");
    }

    private static Socket connect(int timeoutMillis) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress("n1", PORT), timeoutMillis);
        return socket;
    }

    @Test
    void aRequestIsTakenDuringThePauseAndReadAfterItDespiteAPartition() {
        Simulation simulation = pausing(() -> {
            Socket accepted = new ServerSocket(PORT).accept();
            noteTime("read " + accepted.getInputStream().read());
        }, () -> {
            connect(100).getOutputStream().write(7);
            noteTime("sent");
        });

        assertEquals("sent at 2s\nread 7 at 11s", simulation.with("at 5s cut n2 -> n1").transcript());
    }

    @Test
    void aClosedPortRefusesAtOnce() {
        assertEquals("ConnectException: Connection refused",
                pausing(() -> {}, () -> note(outcome(() -> connect(100)))).transcript());
    }

    @Test
    void aFullBacklogDropsRequestsUntilTheyAreRetransmittedAfterThePause() {
        Simulation simulation = pausing(() -> {
            ServerSocket listener = new ServerSocket(PORT, 1);
            while (true) {
                listener.accept();
            }
        }, () -> {
            for (int i = 0; i < 3; i++) {
                note(outcome(() -> done(() -> connect(100))));
            }
            connect(0);
            noteTime("connected");
        });

        // The retransmissions come after 1, 3, 7 and 15 seconds.
        assertEquals("done\ndone\nSocketTimeoutException: Connect timed out\nconnected at 17s",
                simulation.transcript());
    }
}
