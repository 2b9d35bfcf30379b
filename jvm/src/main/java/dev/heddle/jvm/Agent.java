package dev.heddle.jvm;

import dev.heddle.harness.schedule.BareHashes;
import dev.heddle.harness.world.ApplicationLog;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.rewriting.JdkRewriter;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.Installer;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * The agent that rewrites the JDK's classes, once for each JVM. The JVM calls this class if Heddle's jar is its agent.
 */
public final class Agent {
    /** All methods that rewritten code calls. */
    public static final Handlers HANDLERS = new Handlers(Instructions.class, List.of(
            ClockCalls.class, CollectorCalls.class, FileCalls.class, GeneratedClasses.class, IdentityHashes.class,
            LoadingCalls.class, OutsideCalls.class, PoolCalls.class, RandomCalls.class, SettingCalls.class,
            SocketCalls.class, StaticCalls.class, ThreadCalls.class, WaitCalls.class));

    private static Instrumentation jvm;

    /** Null until the agent is installed. */
    private static volatile JdkRewriter rewriter;
    /** The reason why the installation has failed, or null. A second attempt would find a half rewritten JDK. */
    private static IllegalStateException failure;

    private Agent() {}

    /** Called by the JVM for the option {@code -javaagent}. */
    public static void premain(String options, Instrumentation instrumentation) {
        agentmain(options, instrumentation);
    }

    /** Called by the JVM for {@code java -jar heddle.jar}. */
    public static synchronized void agentmain(String options, Instrumentation instrumentation) {
        jvm = instrumentation;
        // Mockito asks Byte Buddy's installer for the instrumentation before it attaches an agent of its own.
        Installer.premain(options, instrumentation);
    }

    /**
     * Rewrites the JDK's classes, unless that has been done. Attaches to the JVM if it was started without the agent.
     *
     * @throws IllegalStateException if the classes cannot be rewritten; the message tells the user what to do
     */
    public static synchronized void install() {
        if (rewriter == null && failure == null) {
            try {
                rewriteJdk();
            } catch (IllegalStateException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        requireAllRewritten();
    }

    /** Throws an {@link IllegalStateException} if a class of the JDK was loaded, but could not be rewritten. */
    static void requireAllRewritten() {
        rewriter.requireAllRewritten();
    }

    private static void rewriteJdk() {
        requireAsm();
        jvm = jvm == null ? attach() : jvm;
        Set<Module> heddle = Set.of(Agent.class.getModule());
        jvm.redefineModule(Object.class.getModule(), Set.of(), Map.of("jdk.internal.misc", heddle),
                Map.of("java.lang", heddle), Set.of(), Map.of());
        findFields();
        loadWhatClassLoadingCalls();
        JdkRewriter installed = JdkRewriter.install(jvm, HANDLERS);
        ApplicationLog.locateBy(Carrier::log);
        BareHashes.readBy(IdentityHashes::existing);
        rewriter = installed;
    }

    static boolean isInstalled() {
        return rewriter != null;
    }

    /** Checks that ASM knows the classes of Java 17. A user's dependencies may have selected an older version. */
    private static void requireAsm() {
        try {
            Opcodes.class.getField("V17");
            ClassNode.class.getField("permittedSubclasses");
        } catch (NoSuchFieldException | LinkageError e) {
            throw new IllegalStateException("the project's version of ASM is too old for Heddle; add the same version"
                    + " of org.ow2.asm:asm and org.ow2.asm:asm-tree, 9.1 or newer, to its test dependencies", e);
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

    /** Initializes the classes that look up fields of the JDK, so that a missing field is noticed at once. */
    private static void findFields() {
        try {
            initialize(Carrier.class, DeadlockDetector.class, RandomCalls.class, RealThread.class);
        } catch (ExceptionInInitializerError e) {
            throw e.getCause() instanceof IllegalStateException missing ? missing : new IllegalStateException(e);
        }
    }

    /**
     * Loads the classes of the handlers that run during class loading. Class loaders hash objects and take locks, so
     * these handlers must not need a class loader in turn.
     */
    private static void loadWhatClassLoadingCalls() {
        IdentityHashes.beforeHashCode(new Object());
        IdentityHashes.beforeIdentityHashCode(Thread.State.NEW);
        Instructions.enterMonitor(new Object());
        Instructions.caught(new Error());
        LoadingCalls.isJdkLoader(ClassLoader.getSystemClassLoader());
        WaitCalls.unpark(null, null);
        ClockCalls.nanoTime();
        FileCalls.hasOwnFiles();
        SettingCalls.hasLocale();
        initialize(SimulatedThread.class, SimulatedJvm.class);
    }

    private static void initialize(Class<?>... types) {
        try {
            for (Class<?> type : types) {
                MethodHandles.lookup().ensureInitialized(type);
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }
}
