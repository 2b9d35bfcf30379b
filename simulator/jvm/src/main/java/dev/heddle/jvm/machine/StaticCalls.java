package dev.heddle.jvm.machine;

import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/** The JDK's own static state, and the calls that initialize a class. */
public final class StaticCalls {
    private static final String THREAD_FACTORY = "java.lang.ThreadBuilders$BaseThreadFactory";
    private static final Class<?> FACTORY_CLASS = Thread.ofPlatform().factory().getClass().getSuperclass();
    private static final long FACTORY_PREFIX = Memory.offset(FACTORY_CLASS, "name");
    private static final long FACTORY_HAS_COUNTER = Memory.offset(FACTORY_CLASS, "hasCounter");
    private static final long FACTORY_FIRST_NUMBER = Memory.offset(FACTORY_CLASS, "count");

    private StaticCalls() {}

    /** Returns the state of the calling thread's process, or null outside of a simulation. */
    static StaticState state() {
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return null;
        }
        carrier.dependsOnProcess();
        return SimulatedProcess.of(carrier).statics();
    }

    @Intercept.Read("java.lang.System.props")
    public static Properties properties(Properties real) {
        SimulatedProcess process = SimulatedProcess.current();
        return process == null ? real : process.statics().properties(real, process.loader());
    }

    @Intercept.Body("java.lang.System.setProperties")
    public static void setProperties(Properties properties) {
        state().replace(properties);
    }

    /**
     * Records that the calling code depends on the system properties of its process. Reads by the JDK itself are not
     * recorded, because the JDK makes many of them only once.
     */
    @Intercept.BeforeCall(value = {"java.lang.System.getProperties", "java.lang.System.getProperty",
        "java.lang.System.setProperty", "java.lang.System.clearProperty", "java.lang.Boolean.getBoolean",
        "java.lang.Integer.getInteger", "java.lang.Long.getLong"}, by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeProperties() {
        state();
    }

    /** Returns the system properties, as the code under test would read them. */
    public static Properties systemProperties() {
        beforeProperties();
        return System.getProperties();
    }

    public static boolean hasEnvironment() {
        return state() != null && !Carrier.current().runsSharedInitializer()
                && SimulatedProcess.current().environment() != null;
    }

    @Intercept.Body(value = "java.lang.System.getenv", when = "hasEnvironment")
    public static Object environment(String name) {
        return SimulatedProcess.current().environment().get(name);
    }

    @Intercept.Body(value = "java.lang.System.getenv", when = "hasEnvironment")
    public static Object environment() {
        return SimulatedProcess.current().environment();
    }

    @Intercept.Read("java.sql.DriverManager.registeredDrivers")
    public static Object drivers(Object real) {
        StaticState state = state();
        return state == null ? real : state.value("drivers", CopyOnWriteArrayList::new);
    }

    /** Returns false until the process has loaded its JDBC drivers, which it does when it first needs one. */
    @Intercept.Read("java.sql.DriverManager.driversInitialized")
    public static boolean hasDrivers(boolean real) {
        StaticState state = state();
        // The JDK reads the field twice before loading drivers, once with and once without a lock.
        return state == null ? real : state.next("driversInitialized") > 1;
    }

    /** Returns the process's own MBean server, because all processes register their beans under the same names. */
    @Intercept.Call(value = "java.lang.management.ManagementFactory.getPlatformMBeanServer",
            by = Intercept.Callers.CODE_UNDER_TEST)
    public static MBeanServer beanServer() {
        StaticState state = state();
        return state == null
                ? ManagementFactory.getPlatformMBeanServer()
                : (MBeanServer) state.value("beans", StaticCalls::addBeanServer);
    }

    /** Creates the platform MBean server, and lets {@link MBeanServerFactory#findMBeanServer} find it. */
    private static MBeanServer addBeanServer() {
        MBeanServer server = Unsimulated.call(StaticCalls::newBeanServer);
        SettingCalls.beanServers(new ArrayList<>()).add(server);
        return server;
    }

    private static MBeanServer newBeanServer() {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        for (PlatformManagedObject bean : List.of(
                ManagementFactory.getRuntimeMXBean(), ManagementFactory.getOperatingSystemMXBean(),
                ManagementFactory.getMemoryMXBean(), ManagementFactory.getThreadMXBean(),
                ManagementFactory.getClassLoadingMXBean())) {
            try {
                server.registerMBean(bean, bean.getObjectName());
            } catch (JMException e) {
                throw new IllegalStateException("cannot register " + bean.getObjectName(), e);
            }
        }
        return server;
    }

    @Intercept.Body("java.lang.Thread$ThreadNumbering.next")
    public static int threadNumber() {
        return state().next("Thread");
    }

    public static boolean numbersThreads(Object factory) {
        return Carrier.current() != null && Memory.UNSAFE.getBoolean(factory, FACTORY_HAS_COUNTER);
    }

    /**
     * Counts the threads of a builder's factory for the running process. The factory may outlive the execution, as in a
     * dispatcher of a shared actor system, and schedules identify threads by name.
     */
    @Intercept.Body(value = THREAD_FACTORY + ".nextThreadName", when = "numbersThreads")
    public static String threadName(Object factory) {
        long number = Memory.UNSAFE.getLong(factory, FACTORY_FIRST_NUMBER) + state().nextOf(factory);
        return (String) Memory.UNSAFE.getReference(factory, FACTORY_PREFIX) + number;
    }

    @Intercept.Body("java.util.Timer.serialNumber")
    public static int timerNumber() {
        return state().next("Timer");
    }

    @Intercept.Body("java.util.concurrent.ForkJoinPool.getAndAddPoolIds")
    public static int forkJoinPoolNumber() {
        return state().next("ForkJoinPool");
    }

    @Intercept.Read("java.util.concurrent.Executors$DefaultThreadFactory.poolNumber")
    public static Object poolNumber(Object real) {
        StaticState state = state();
        return state == null ? real : new AtomicInteger(1 + state.next("pool"));
    }

    @Intercept.Read("jdk.internal.net.http.HttpClientImpl.CLIENT_IDS")
    public static Object httpClientNumber(Object real) {
        StaticState state = state();
        return state == null ? real : new AtomicLong(state.next("HttpClient"));
    }

    @Intercept.BeforeCall(value = "java.lang.Class.forName", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeForName(String name) {
        beforeForName(name, true, Thread.currentThread().getContextClassLoader());
    }

    @Intercept.BeforeCall(value = "java.lang.Class.forName", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeForName(String name, boolean initialize, ClassLoader loader) {
        try {
            if (initialize && name != null) {
                Instructions.useStatics(Class.forName(name, false, loader));
            }
        } catch (ClassNotFoundException missing) {
            // The original call reports the error.
        }
    }

    @Intercept.BeforeCall(value = "java.lang.invoke.MethodHandles$Lookup.ensureInitialized",
            by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforeInitializing(Object receiver, Class<?> type) {
        if (type != null) {
            Instructions.useStatics(type);
        }
    }
}
