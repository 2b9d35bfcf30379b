package dev.heddle.jvm.machine;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedMachine;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The metrics that a JVM reports about itself and its machine. They are derived from the seed. */
public final class MetricCalls {
    private static final String RUNTIME = "sun.management.RuntimeImpl.";
    private static final String SYSTEM = "com.sun.management.internal.OperatingSystemImpl.";
    private static final String THREADS = "sun.management.ThreadImpl.";
    private static final String CLASSES = "sun.management.ClassLoadingImpl.";
    private static final String FACTORY = "java.lang.management.ManagementFactory.";

    private static final long MACHINE_BYTES = 16L << 30;
    private static final long MAX_HEAP_BYTES = 4L << 30;
    private static final long HEAP_BYTES = 1L << 30;
    private static final long USED_BYTES = 256L << 20;
    private static final int MAX_PID = 32_768;

    private MetricCalls() {}

    private static SimulatedProcess process() {
        Carrier.current().dependsOnProcess();
        return SimulatedProcess.current();
    }

    // ---- the process ----

    public static boolean isOwn(Object handle) {
        return Instructions.isSimulated() && handle == ProcessHandle.current();
    }

    @Intercept.Body(value = "java.lang.ProcessHandleImpl.pid", when = "isOwn")
    public static long pid() {
        return 2L + Math.floorMod(Mix64.mix(process().statics().seed()), MAX_PID);
    }

    /** Reports no other processes, because a machine runs only one. */
    @Intercept.Body({"java.lang.ProcessHandleImpl.children", "java.lang.ProcessHandleImpl.descendants"})
    public static Object otherProcesses() {
        return Stream.empty();
    }

    @Intercept.Body("java.lang.ProcessHandleImpl.get")
    public static Object handleOf(long pid) {
        return pid == pid() ? Optional.of(ProcessHandle.current()) : Optional.empty();
    }

    @Intercept.Body(value = "java.lang.ProcessHandleImpl.info", when = "isOwn")
    public static Object info() {
        Optional<String> java = Optional.of(System.getProperty("java.home") + "/bin/java");
        return new ProcessInfo(java, java, Optional.of(new String[0]), Optional.of(Instant.ofEpochMilli(startMillis())),
                Optional.of(Duration.ofNanos(cpuNanos())), Optional.ofNullable(System.getProperty("user.name")));
    }

    private record ProcessInfo(
            Optional<String> command, Optional<String> commandLine, Optional<String[]> arguments,
            Optional<Instant> startInstant, Optional<Duration> totalCpuDuration, Optional<String> user)
            implements ProcessHandle.Info {}

    @Intercept.Body("java.lang.ProcessHandleImpl.parent")
    public static Object parent() {
        return Optional.empty();
    }

    @Intercept.Body(RUNTIME + "getName")
    public static String runtimeName() {
        return pid() + "@" + SocketCalls.localHost().getHostName();
    }

    @Intercept.Body(RUNTIME + "getStartTime")
    public static long startMillis() {
        return TimeUnit.NANOSECONDS.toMillis(process().machine().wallNanos()) - uptimeMillis();
    }

    @Intercept.Body(RUNTIME + "getUptime")
    public static long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(process().uptimeNanos());
    }

    /** Reports no JVM options, collectors or memory pools, because they depend on how Heddle's own JVM was started. */
    @Intercept.Body({RUNTIME + "getInputArguments", FACTORY + "getGarbageCollectorMXBeans",
        FACTORY + "getMemoryPoolMXBeans", FACTORY + "getMemoryManagerMXBeans"})
    public static Object none() {
        return List.of();
    }

    // ---- memory ----

    @Intercept.Call(value = "java.lang.Runtime.maxMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long maxMemory(Runtime runtime) {
        return Instructions.isSimulated() ? MAX_HEAP_BYTES : runtime.maxMemory();
    }

    @Intercept.Call(value = "java.lang.Runtime.totalMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long totalMemory(Runtime runtime) {
        return Instructions.isSimulated() ? HEAP_BYTES : runtime.totalMemory();
    }

    @Intercept.Call(value = "java.lang.Runtime.freeMemory", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long freeMemory(Runtime runtime) {
        return Instructions.isSimulated() ? HEAP_BYTES - USED_BYTES : runtime.freeMemory();
    }

    @Intercept.Body({"sun.management.MemoryImpl.getHeapMemoryUsage",
        "sun.management.MemoryImpl.getNonHeapMemoryUsage"})
    public static Object memoryUsage() {
        return new MemoryUsage(USED_BYTES, USED_BYTES, HEAP_BYTES, MAX_HEAP_BYTES);
    }

    @Intercept.Body(SYSTEM + "getTotalMemorySize")
    public static long machineBytes() {
        return MACHINE_BYTES;
    }

    @Intercept.Body({SYSTEM + "getFreeMemorySize", SYSTEM + "getCommittedVirtualMemorySize"})
    public static long halfOfMachineBytes() {
        return MACHINE_BYTES / 2;
    }

    // ---- processors ----

    @Intercept.Body("sun.management.BaseOperatingSystemImpl.getAvailableProcessors")
    public static int processors() {
        return SimulatedMachine.PROCESSORS;
    }

    /** Returns the fraction of time that the processors are busy: between 5% and 30%, depending on the machine. */
    @Intercept.Body({SYSTEM + "getCpuLoad", SYSTEM + "getProcessCpuLoad"})
    public static double cpuLoad() {
        return (5 + Math.floorMod(process().machine().seed(), 26)) / 100.0;
    }

    @Intercept.Body("sun.management.BaseOperatingSystemImpl.getSystemLoadAverage")
    public static double loadAverage() {
        return cpuLoad() * processors();
    }

    @Intercept.Body({SYSTEM + "getProcessCpuTime", THREADS + "getCurrentThreadCpuTime",
        THREADS + "getCurrentThreadUserTime"})
    public static long cpuNanos() {
        return (long) (process().uptimeNanos() * cpuLoad());
    }

    // ---- counts ----

    @Intercept.Body(CLASSES + "getLoadedClassCount")
    public static int count() {
        return 1;
    }

    @Intercept.Body({CLASSES + "getTotalLoadedClassCount", SYSTEM + "getOpenFileDescriptorCount"})
    public static long total() {
        return count();
    }

    @Intercept.Body({SYSTEM + "getTotalSwapSpaceSize", SYSTEM + "getFreeSwapSpaceSize",
        CLASSES + "getUnloadedClassCount", "sun.management.CompilationImpl.getTotalCompilationTime"})
    public static long zero() {
        return 0;
    }

    @Intercept.Body(SYSTEM + "getMaxFileDescriptorCount")
    public static long maxOpenFiles() {
        return 1 << 20;
    }
}
