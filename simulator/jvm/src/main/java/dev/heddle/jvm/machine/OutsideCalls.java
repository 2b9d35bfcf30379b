package dev.heddle.jvm.machine;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.concurrent.ThreadCalls;
import dev.heddle.jvm.io.Descriptors;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.Denials;
import dev.heddle.jvm.process.ShutdownHooks;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.rmi.RemoteException;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Calls that reach beyond the simulation. They are blocked, or handled within the simulation. */
public final class OutsideCalls {
    private static final String SAME_PROCESS = "remove the call, because it would also terminate Heddle";
    private static final Set<String> DOCKER_PROGRAMS = Set.of("docker", "docker-compose");

    private OutsideCalls() {}

    /**
     * Returns a standard input that nodes cannot read. The stream checks its caller on each read, because the
     * application may keep it and pass it to other threads.
     */
    static InputStream guarded(InputStream real) {
        return new FilterInputStream(real) {
            @Override
            public int read() throws IOException {
                beforeInput();
                return super.read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                beforeInput();
                return super.read(bytes, offset, length);
            }
        };
    }

    /** Handles a read from standard input, which waits forever in a process and is rejected on any other node. */
    private static void beforeInput() {
        if (ThreadCalls.runsNode() && !SimulatedProcess.current().hasPeers()) {
            throw Carrier.refusal("read from standard input",
                    "start the application without the code that waits for keyboard input");
        }
        while (ThreadCalls.runsNode()) {
            LockSupport.park();
            Thread.interrupted();
        }
    }

    /**
     * Blocks a process from starting a program. The scenario's own code and shared initializers may start one, because
     * tools such as Mockito do so when they are first used.
     */
    @Intercept.BeforeBody("java.lang.ProcessImpl.start")
    public static void beforeProgram(String[] command) throws IOException {
        if (Descriptors.usesFiles()) {
            String program = command[0].replaceFirst(".*/", "");
            String what = "started the program " + program;
            if (DOCKER_PROGRAMS.contains(program)) {
                UncontrolledBehavior blocked = Denials.recordDenial(what,
                        "start the container with Testcontainers; see docs/reference/testcontainers.md");
                SimulatedProcess.current().jvm().port().remark(new Remark(Remark.Topic.MISSING_IMAGE, blocked.what()));
                throw new IOException(Denials.NOT_PERMITTED);
            }
            throw new IOException(Denials.deny(what, "put the command behind an interface, and use an in-memory fake"));
        }
    }

    /**
     * Blocks the entry points through which the JDK runs native code, or reaches the desktop, a device or another JVM.
     */
    @Intercept.BeforeBody({"jdk.internal.foreign.abi.AbstractLinker.downcallHandle",
        "jdk.internal.foreign.SystemLookup.getInstance",
        "jdk.jfr.FlightRecorder.getFlightRecorder", "java.util.prefs.Preferences.userRoot",
        "java.util.prefs.Preferences.systemRoot", "java.awt.Toolkit.getDefaultToolkit",
        "javax.sound.sampled.AudioSystem.getProviders", "javax.smartcardio.TerminalFactory.terminals",
        "sun.security.pkcs11.SunPKCS11.configure", "sun.security.jgss.wrapper.NativeGSSFactory.getNameElement",
        "sun.security.jgss.wrapper.NativeGSSFactory.getCredentialElement"})
    @Intercept.BeforeCall(by = Intercept.Callers.CODE_UNDER_TEST, value = {"com.sun.tools.attach.VirtualMachine.attach",
        "com.sun.tools.attach.VirtualMachine.list", "com.sun.nio.sctp.SctpChannel.open",
        "com.sun.nio.sctp.SctpMultiChannel.open", "com.sun.nio.sctp.SctpServerChannel.open"})
    public static void beforeNativeService() {
        if (ThreadCalls.runsNode()) {
            throw new UnsupportedOperationException(
                    Denials.deny("used a JDK service that cannot be simulated",
                            "disable this application feature; see docs/boundary.md"));
        }
    }

    /** Blocks RMI, because all processes would share its threads, connections and object table. */
    @Intercept.BeforeBody({"sun.rmi.transport.LiveRef.exportObject", "sun.rmi.transport.LiveRef.getChannel"})
    public static void beforeRemoteObject() throws IOException {
        if (ThreadCalls.runsNode()) {
            throw new RemoteException(Denials.deny("used RMI", "disable remote JMX and other uses of RMI"));
        }
    }

    /** Reports that there is no console, as in a container without a terminal. */
    @Intercept.Body(value = "java.lang.System.console", when = "runsNode")
    public static Object console() {
        return null;
    }

    /** Ignores the handler, because it would receive signals sent to Heddle's own process. */
    @Intercept.Body(value = "jdk.internal.misc.Signal.handle", when = "runsNode")
    public static Object handleSignal() {
        return null;
    }

    public static boolean runsNode() {
        return ThreadCalls.runsNode();
    }

    @Intercept.BeforeBody("java.lang.Runtime.exit")
    public static void beforeExit(Runtime runtime, int status) {
        endProcess(status, true);
    }

    @Intercept.BeforeBody("java.lang.Runtime.halt")
    public static void beforeHalt(Runtime runtime, int status) {
        endProcess(status, false);
    }

    private static void endProcess(int status, boolean orderly) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && SimulatedProcess.of(thread).exits(status, orderly)) {
            throw new ProcessEnded();
        } else if (Instructions.isSimulated()) {
            throw Carrier.refusal("tried to exit the JVM", thread == null
                    ? SAME_PROCESS
                    : "replace that call in a test; in an actor, use getContext().stop(getSelf())");
        }
    }

    /**
     * Blocks attempts to exit the JVM outside of a simulation. Code under test also runs there, for example when a
     * report calls {@code toString}.
     */
    @Intercept.BeforeCall(value = {"java.lang.System.exit", "java.lang.Runtime.exit", "java.lang.Runtime.halt",
        "java.lang.System.setSecurityManager"}, by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeEndOfHeddle() {
        if (!Instructions.isSimulated()) {
            throw Carrier.refusal("tried to exit or restrict the JVM", SAME_PROCESS);
        }
    }

    @Intercept.Body("java.lang.Runtime.addShutdownHook")
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        hooks().add(hook);
    }

    @Intercept.Body("java.lang.Runtime.removeShutdownHook")
    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        return hooks().remove(hook);
    }

    /** Returns the hooks of the calling process. Hooks registered outside any process never run. */
    private static ShutdownHooks hooks() {
        Carrier carrier = Carrier.current();
        carrier.dependsOnProcess();
        return carrier.runsSharedInitializer() || carrier.process().node() == null
                ? new ShutdownHooks()
                : SimulatedProcess.of(carrier).shutdownHooks();
    }

    @Intercept.BeforeBody({"java.lang.System.setSecurityManager", "java.security.Policy.setPolicy",
        "java.lang.Thread.stop"})
    public static void beforeChangeOfJvm() {
        if (Instructions.isSimulated()) {
            throw Carrier.refusal("changed the JVM's security settings or forcibly stopped threads",
                    SAME_PROCESS);
        }
    }
}
