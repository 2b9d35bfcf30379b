package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.nio.sctp.SctpChannel;
import com.sun.tools.attach.VirtualMachine;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Code that would reach beyond the simulation is refused, with its place. */
@ExtendWith(Rewritten.class)
@SuppressWarnings("restricted")
class RefusalTest {
    private static final String SOCKET =
            "opened an unsupported socket (asynchronous, or neither TCP nor UDP), which Heddle does not simulate";

    private static void assertRefused(String what, Program program) {
        String transcript = transcript(() -> {
            try {
                program.run();
            } catch (Throwable swallowed) {
                note("caught " + swallowed);
            }
            note("went on");
        });
        assertEquals("refused: n1 " + what + " (at RefusalTest.lambda(RefusalTest.java))",
                transcript.replaceAll("\\$\\w+\\$\\d+|:\\d+", ""));
    }

    /** Checks that a call throws an ordinary exception, which rejects the execution only if nobody catches it. */
    private static void assertDenied(String what, Class<? extends Throwable> expected, Program program) {
        assertEquals("went on", transcript(() -> {
            assertThrows(expected, program::run);
            note("went on");
        }));
        assertEquals("refused: n1 " + what + " (at RefusalTest.lambda(RefusalTest.java))",
                transcript(program).replaceAll("\\$\\w+\\$\\d+|:\\d+", ""));
    }

    @Test
    void socketsThatAreNotSimulated() {
        assertDenied(SOCKET, SocketException.class, () -> SocketChannel.open(StandardProtocolFamily.UNIX));
        assertDenied(SOCKET, SocketException.class, () -> AsynchronousSocketChannel.open());
        assertDenied(SOCKET, SocketException.class, () -> AsynchronousServerSocketChannel.open());
    }

    @Test
    void connectionsToServersOutside() {
        String what = "connected to localhost, where no node or simulated service is listening";
        assertDenied(what, ConnectException.class, () -> new Socket("localhost", 1).close());
        assertDenied(what, ConnectException.class, () -> URI.create("http://localhost:1/").toURL().openStream());
    }

    @Test
    void processes() {
        assertDenied("started the program true", IOException.class, () -> new ProcessBuilder("true").start());
        assertDenied("started the program true", IOException.class,
                () -> Runtime.getRuntime().exec(new String[] {"true"}));
        assertDenied("started the program true", IOException.class,
                () -> ProcessBuilder.startPipeline(List.of(new ProcessBuilder("true"))));
    }

    @Test
    void nativeCode() {
        String what = "loaded native code";
        assertDenied(what, UnsatisfiedLinkError.class, () -> System.loadLibrary("absent"));
        assertDenied(what, UnsatisfiedLinkError.class, () -> System.load("/absent.so"));
    }

    @Test
    void aNativeStoreIsNamedAndCannotBeAllowed() {
        assertDenied("loaded RocksDB", UnsatisfiedLinkError.class, () -> {
            System.setProperty("heddle.allowNative", "rocks");
            System.loadLibrary("rocksdbjni-linux64");
        });
    }

    /** Returns a small library of the JDK, because the build has no C compiler. */
    private static Path smallLibrary() {
        return Path.of(System.getProperty("java.home"), "lib", System.mapLibraryName("jaas"));
    }

    private static void loadAllowedLibrary() throws IOException {
        System.setProperty("heddle.allowNative", "snappy, packer");
        System.load(Files.copy(smallLibrary(), Path.of("/libpacker.so")).toString());
        note("loaded");
    }

    @Test
    void anAllowedLibraryIsLoadedFromASimulatedFile() {
        assertEquals("loaded\nloaded", new Simulation(2, RefusalTest::loadAllowedLibrary).transcript());
        assertDenied("loaded native code", UnsatisfiedLinkError.class, () -> {
            System.setProperty("heddle.allowNative", "packer");
            System.load(Files.copy(smallLibrary(), Path.of("/libother.so")).toString());
        });
    }

    @Test
    @Tag("linux")
    void anAllowedLibraryIsMappedIntoTheRealProcess() throws IOException {
        assertEquals("loaded", transcript(RefusalTest::loadAllowedLibrary));
        assertTrue(Files.readString(Path.of("/proc/self/maps")).contains("heddle-native-"));
    }

    @Test
    void theEndOfTheJvm() {
        assertRefused("tried to exit the JVM", () -> System.exit(1));
        assertRefused("tried to exit the JVM", () -> Runtime.getRuntime().halt(1));
    }

    @Test
    void noNameServerIsAsked() {
        assertEquals("127.0.0.1\nexample.org: no simulated node or service has this name", transcript(() -> {
            note(InetAddress.getByName("localhost").getHostAddress());
            note(assertThrows(UnknownHostException.class, () -> InetAddress.getByName("example.org")).getMessage());
        }));
    }

    @Test
    void theStandardInput() {
        assertRefused("read from standard input", () -> System.in.read());
        assertRefused("read from standard input", () -> new Scanner(System.in).nextLine());
    }

    @Test
    void threadsOutsideOfASimulationAreNotRestricted() throws IOException {
        try (Selector selector = Selector.open(); SocketChannel channel = SocketChannel.open()) {
            assertTrue(selector.isOpen() && channel.isOpen());
        }
    }

    enum Gauge {
        ONLY;

        volatile int value;
    }

    @Test
    void atomicAccessToTheFieldOfAnEnum() {
        String what = "used an updater, a VarHandle or Unsafe on the field value of an enum";
        assertRefused(what, () -> AtomicIntegerFieldUpdater.newUpdater(Gauge.class, "value"));
        assertRefused(what, () -> MethodHandles.lookup().findVarHandle(Gauge.class, "value", int.class));
    }

    @Test
    void servicesOfTheRealMachine() {
        String what = "used a JDK service that cannot be simulated";
        assertDenied(what, UnsupportedOperationException.class, () -> VirtualMachine.list());
        assertDenied(what, UnsupportedOperationException.class, () -> SctpChannel.open());
        assertDenied("used RMI", RemoteException.class, () -> LocateRegistry.createRegistry(0));
    }

    @Test
    void aLibraryThatThrowsItsOwnErrorForMissingNativeCodeIsRefusedToo() {
        assertDenied("loaded native code", UnsatisfiedLinkError.class, () -> {
            try {
                System.loadLibrary("compressor");
            } catch (UnsatisfiedLinkError refused) {
                throw new UnsatisfiedLinkError("unsupported platform");
            }
        });
    }

    /** Returns a valid class whose method has no room for the code that intercepts its locks. */
    private static byte[] classAtTheSizeLimit() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, "dev/heddle/programs/Huge", null, "java/lang/Object", null);
        MethodVisitor method = type.visitMethod(0, "lock", "()V", null, null);
        for (int i = 0; i < 30_000; i++) {
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitInsn(i % 2 == 0 ? Opcodes.MONITORENTER : Opcodes.MONITOREXIT);
        }
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
        return type.toByteArray();
    }

    @Test
    void classesThatCannotBeRewritten() {
        byte[] bytes = classAtTheSizeLimit();
        Program inPlugin = () -> new ClassLoader() {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, bytes, 0, bytes.length);
            }
        }.findClass("dev.heddle.programs.Huge");

        for (Program define : List.<Program>of(inPlugin, () -> MethodHandles.lookup().defineClass(bytes))) {
            String transcript = transcript(() -> assertThrows(ClassFormatError.class, define::run));
            assertTrue(
                    transcript.matches("refused: the application defined a class that Heddle cannot rewrite.*Huge.*"),
                    transcript);
        }
    }
}
