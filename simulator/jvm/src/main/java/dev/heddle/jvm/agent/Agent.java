package dev.heddle.jvm.agent;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.BareHashes;
import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.jvm.concurrent.FutureCalls;
import dev.heddle.jvm.concurrent.PoolCalls;
import dev.heddle.jvm.concurrent.ThreadCalls;
import dev.heddle.jvm.concurrent.ThreadListCalls;
import dev.heddle.jvm.concurrent.WaitCalls;
import dev.heddle.jvm.files.MachinePaths;
import dev.heddle.jvm.files.MappedMemory;
import dev.heddle.jvm.files.NativeBytes;
import dev.heddle.jvm.io.ArchiveCalls;
import dev.heddle.jvm.io.AttributeCalls;
import dev.heddle.jvm.io.ChannelCalls;
import dev.heddle.jvm.io.Descriptors;
import dev.heddle.jvm.io.FileCalls;
import dev.heddle.jvm.io.PathCalls;
import dev.heddle.jvm.io.StreamCalls;
import dev.heddle.jvm.io.SyncCalls;
import dev.heddle.jvm.io.WatchCalls;
import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.lang.ClassKeys;
import dev.heddle.jvm.lang.DirectMemoryCalls;
import dev.heddle.jvm.lang.ExplanationInstructions;
import dev.heddle.jvm.lang.HashCalls;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.lang.ReflectiveAccess;
import dev.heddle.jvm.lang.StackCalls;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.jvm.machine.CollectorCalls;
import dev.heddle.jvm.machine.ConditionCalls;
import dev.heddle.jvm.machine.GeneratedClasses;
import dev.heddle.jvm.machine.InterfaceCalls;
import dev.heddle.jvm.machine.LoadingCalls;
import dev.heddle.jvm.machine.LoggingCalls;
import dev.heddle.jvm.machine.MetricCalls;
import dev.heddle.jvm.machine.NativeLibraries;
import dev.heddle.jvm.machine.OutsideCalls;
import dev.heddle.jvm.machine.RandomCalls;
import dev.heddle.jvm.machine.SecureRandomCalls;
import dev.heddle.jvm.machine.SettingCalls;
import dev.heddle.jvm.machine.SocketCalls;
import dev.heddle.jvm.machine.StaticCalls;
import dev.heddle.jvm.machine.TlsCalls;
import dev.heddle.jvm.process.DirectMemory;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.spin.LoopAccessLimit;
import dev.heddle.jvm.stack.StackBottom;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import dev.heddle.jvm.thread.ThreadStarts;
import dev.heddle.jvm.thread.ThreadView;
import dev.heddle.jvm.thread.ThreadWaits;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.thread.WaitNotes;
import java.io.FileDescriptor;
import java.lang.instrument.Instrumentation;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;

/** The agent that rewrites the JDK's classes, once per JVM. The JVM calls this class if Heddle's jar is its agent. */
public final class Agent {
    /** The handlers for file operations. Any thread that loads a class calls them. */
    private static final List<Class<?>> FILES = List.of(ArchiveCalls.class, AttributeCalls.class, ChannelCalls.class,
            FileCalls.class, PathCalls.class, StreamCalls.class, SyncCalls.class, WatchCalls.class);

    private static final List<Class<?>> INSTRUCTIONS =
            List.of(Instructions.class, AccessInstructions.class, ExplanationInstructions.class);

    /** All methods that rewritten code calls. */
    public static final Handlers HANDLERS = new Handlers(INSTRUCTIONS, Stream.concat(FILES.stream(), Stream.of(
            ClockCalls.class, CollectorCalls.class, FutureCalls.class, GeneratedClasses.class, HashCalls.class,
            ConditionCalls.class, IndirectCalls.class, InterfaceCalls.class, LoadingCalls.class, LoggingCalls.class,
            DirectMemoryCalls.class, MetricCalls.class, NativeLibraries.class, OutsideCalls.class, PoolCalls.class,
            RandomCalls.class, ReflectiveAccess.class, SecureRandomCalls.class, SettingCalls.class, SocketCalls.class,
            StackCalls.class, StaticCalls.class, ThreadCalls.class, ThreadListCalls.class, TlsCalls.class,
            WaitCalls.class, ClassKeys.class)).toList());

    private static Instrumentation jvm;

    /** The reason the installation failed, or null. A second attempt would find a half-rewritten JDK. */
    private static IllegalStateException failure;

    private Agent() {}

    /** Called by the JVM for the {@code -javaagent} option. */
    public static void premain(String options, Instrumentation instrumentation) {
        agentmain(options, instrumentation);
    }

    /** Called by the JVM for {@code java -jar heddle.jar}. */
    public static synchronized void agentmain(String options, Instrumentation instrumentation) {
        jvm = instrumentation;
        Set<Module> heddle = Set.of(Agent.class.getModule());
        jvm.redefineModule(Object.class.getModule(), Set.of(),
                Map.of("jdk.internal.misc", heddle, "jdk.internal.reflect", heddle),
                Map.of("java.lang", heddle, "java.lang.invoke", heddle, "java.lang.ref", heddle, "sun.nio.ch", heddle,
                        "sun.nio.fs", heddle),
                Set.of(), Map.of());
        jvm.redefineModule(
                LogManager.class.getModule(), Set.of(), Map.of(), Map.of("java.util.logging", heddle), Set.of(),
                Map.of());
        hashLoadedClasses();
        shareWithMockito();
    }

    /**
     * Assigns identity hashes to loaded classes before other code can trigger JVM-generated hashes, which differ
     * between runs.
     */
    private static void hashLoadedClasses() {
        for (Class<?> type : jvm.getAllLoadedClasses()) {
            IdentityHashes.assignByName(type);
        }
    }

    /**
     * Rewrites the JDK's classes, unless they are already rewritten. Attaches to the JVM if it was started without the
     * agent.
     *
     * @throws IllegalStateException if the classes cannot be rewritten; the message tells the user what to do
     */
    @SuppressWarnings("StaticAssignmentOfThrowable") // A JVM has only one attempt, whose failure is kept.
    public static synchronized void install() {
        if (!JdkRewriter.isInstalled() && failure == null) {
            try {
                rewriteJdk();
            } catch (IllegalStateException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        JdkRewriter.requireInstalled();
    }

    /** Opens a JDK package, given as {@code java.base/java.lang}, to a loader's classes. Ignores an unknown one. */
    public static synchronized void open(String moduleAndPackage, ClassLoader loader) {
        String[] names = moduleAndPackage.split("/", 2);
        ModuleLayer.boot().findModule(names[0])
                .filter(module -> names.length == 2 && module.getPackages().contains(names[1]))
                .ifPresent(module -> jvm.redefineModule(module, Set.of(), Map.of(),
                        Map.of(names[1], Set.of(loader.getUnnamedModule())), Set.of(), Map.of()));
    }

    /** Gives Heddle access to the JDK's internals. Attaches to the JVM if it was started without the agent. */
    public static synchronized void connect() {
        if (jvm == null) {
            agentmain("", attach());
        }
    }

    private static void rewriteJdk() {
        connect();
        findFields();
        hashLoadedClasses();
        loadWhatClassLoadingCalls();
        // These initializers add a shutdown hook and read the security properties. Both belong to the real JVM, and not
        // to the process that happens to use the class first.
        initialize(LogManager.class, Security.class);
        // This class stores the common pool in a static field, which would keep the first simulation alive.
        initialize(CompletableFuture.class);
        JdkRewriter.install(jvm, HANDLERS);
        ApplicationLog.locateBy(Carrier::log);
        BareHashes.readBy(IdentityHashes::existing);
    }

    /** Gives the instrumentation to Byte Buddy's own installer, which Mockito consults before it attaches an agent. */
    private static void shareWithMockito() {
        try {
            // The name is built at run time, because the build relocates Heddle's copy and every reference to it.
            ClassLoader.getSystemClassLoader().loadClass(String.join(".", "net", "bytebuddy", "agent", "Installer"))
                    .getMethod("premain", String.class, Instrumentation.class).invoke(null, "", jvm);
        } catch (ReflectiveOperationException absent) {
            // Mockito then attaches its own agent, which is merely slower.
        }
    }

    private static Instrumentation attach() {
        try {
            return ByteBuddyAgent.install();
        } catch (IllegalStateException e) {
            throw new IllegalStateException("cannot attach Heddle's agent to this JVM (" + e.getMessage()
                    + "); use a JDK instead of a JRE, and remove -XX:+DisableAttachMechanism", e);
        }
    }

    /** Initializes the classes that look up JDK fields, so that a missing field is noticed immediately. */
    private static void findFields() {
        try {
            ThreadRuntime.usersOfJdkFields().forEach(Agent::initialize);
            initialize(RandomCalls.class, SecureRandomCalls.class, Descriptors.class, MachinePaths.class,
                    MappedMemory.class, NativeBytes.class, ClassKeys.class, StaticCalls.class);
            FILES.forEach(Agent::initialize);
        } catch (ExceptionInInitializerError e) {
            throw e.getCause() instanceof IllegalStateException missing ? missing : new IllegalStateException(e);
        }
    }

    /**
     * Loads the handler classes that run during class loading. Class loaders hash objects and take locks, so
     * these handlers must not need a class loader in turn.
     */
    private static void loadWhatClassLoadingCalls() {
        HashCalls.beforeHashCode(new Object());
        HashCalls.beforeIdentityHashCode(Thread.State.NEW);
        Instructions.hashedFor(Object.class, Map.of());
        Instructions.enterMonitor(new Object());
        Instructions.caught(new Error());
        AccessInstructions.synchronizeInside(null, "", false, "");
        LoadingCalls.loadsOutside(ClassLoader.getSystemClassLoader());
        GeneratedClasses.definesForApplication(ClassLoader.getSystemClassLoader(), "", new byte[0]);
        WaitCalls.unpark(null, null);
        ClockCalls.nanoTime();
        Descriptors.usesFiles();
        StreamCalls.isSimulated(FileDescriptor.in);
        SettingCalls.field(null, "");
        CollectorCalls.beforeReference(new Object());
        initialize(SpecialCase.class, IndirectCalls.class, ReflectiveAccess.class, SimulatedThread.class,
                SimulatedJvm.class, SimulatedProcess.class, ThreadRuntime.class, Unsimulated.class, StackBottom.class,
                StaticState.class, DirectMemory.class, ThreadWaits.class, WaitNotes.class, ThreadView.class,
                ThreadStarts.class, LoopAccessLimit.class, ExplanationInstructions.class);
    }

    private static void initialize(Class<?>... types) {
        try {
            for (Class<?> type : types) {
                Class.forName(type.getName(), true, type.getClassLoader());
            }
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
