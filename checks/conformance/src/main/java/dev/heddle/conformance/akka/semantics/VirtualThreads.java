package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.semantics.Races.sleepUpTo;
import static java.net.InetAddress.getLoopbackAddress;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import dev.heddle.conformance.akka.semantics.Races.Work;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The ways in which virtual threads differ from others, and structured concurrency. */
final class VirtualThreads {
    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    private VirtualThreads() {}

    /** Interrupts a virtual thread that waits on a socket. Returns how the wait ended, and the socket's state. */
    private static String interrupt(Work wait, BooleanSupplier isClosed) throws Exception {
        Events events = new Events();
        Thread waiter = Thread.startVirtualThread(Races.unchecked(() -> {
            try {
                wait.run();
            } catch (SocketException e) {
                events.add(e.getMessage() + ", flag " + Thread.interrupted() + ", closed " + isClosed.getAsBoolean());
            }
        }));
        sleepUpTo(3);
        waiter.interrupt();
        return events.inOrder(1);
    }

    @Allows("Closed by interrupt, flag true, closed true")
    static Object interruptAccept(Host host) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, getLoopbackAddress())) {
            return interrupt(server::accept, server::isClosed);
        }
    }

    @Allows("Closed by interrupt, flag true, closed true")
    static Object interruptRead(Host host) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, getLoopbackAddress());
                Socket socket = new Socket(getLoopbackAddress(), server.getLocalPort())) {
            return interrupt(socket.getInputStream()::read, socket::isClosed);
        }
    }

    @Allows("Closed by interrupt, flag true, closed true")
    static Object interruptReceive(Host host) throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0, getLoopbackAddress())) {
            return interrupt(() -> socket.receive(new DatagramPacket(new byte[1], 1)), socket::isClosed);
        }
    }

    @Allows("stays a daemon with priority 5 in VirtualThreads")
    static Object fixedAttributes(Host host) {
        Thread thread = Thread.ofVirtual().unstarted(() -> {});
        thread.setPriority(Thread.MAX_PRIORITY);
        try {
            thread.setDaemon(false);
            return "is no daemon";
        } catch (IllegalArgumentException refused) {
            return "stays a daemon with priority " + thread.getPriority() + " in " + thread.getThreadGroup().getName();
        }
    }

    @Allows("false")
    static Object listedAmongAllThreads(Host host) {
        CountDownLatch end = new CountDownLatch(1);
        Thread thread = Thread.startVirtualThread(Races.unchecked(end::await));
        boolean isListed = Thread.getAllStackTraces().containsKey(thread);
        end.countDown();
        return isListed;
    }

    @Allows("true")
    static Object parkUntilNowReturns(Host host) throws Exception {
        return Thread.startVirtualThread(() -> LockSupport.parkUntil(System.currentTimeMillis())).join(PATIENCE);
    }

    /** Uses reflection, because {@code StructuredTaskScope} is a preview API. */
    @Allows("ann")
    static Object subtaskInheritsAndIsJoined(Host host) throws Exception {
        Class<?> type = Class.forName("java.util.concurrent.StructuredTaskScope");
        Callable<String> work = () -> {
            sleepUpTo(3);
            return USER.get();
        };
        return ScopedValue.where(USER, "ann").call(() -> {
            try (AutoCloseable scope = (AutoCloseable) type.getMethod("open").invoke(null)) {
                Supplier<?> subtask = (Supplier<?>) type.getMethod("fork", Callable.class).invoke(scope, work);
                type.getMethod("join").invoke(scope);
                return subtask.get();
            }
        });
    }
}
