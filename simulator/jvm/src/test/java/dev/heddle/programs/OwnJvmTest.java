package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each process has its own JVM and its own machine. */
@ExtendWith(Rewritten.class)
class OwnJvmTest {
    private enum Registry {
        FIRST(System.getProperty("role") == null ? "none" : System.getProperty("role")),
        SECOND("second") {
            private int calls;

            @Override
            int count() {
                return ++calls;
            }
        };

        static final Map<String, Registry> BY_LABEL = new HashMap<>();

        final List<String> names = new ArrayList<>();
        final Supplier<Registry> self = () -> this;
        final String label;

        static {
            EnumSet.allOf(Registry.class).forEach(one -> BY_LABEL.put(one.label, one));
        }

        Registry(String label) {
            this.label = label;
        }

        int count() {
            return names.size();
        }

        synchronized void hold() throws InterruptedException {
            Thread.sleep(10_000);
        }
    }

    /** An enum without constants is a common way to write a class of utilities. */
    private enum Counters {
        ;

        static final AtomicInteger STARTS = new AtomicInteger();
    }

    private interface Settings {
        String ROLE = System.getProperty("role");
        long LENGTH = ROLE.length();
    }

    private static final class Inheriting implements Settings {}

    private static String node() {
        return SimulatedProcess.current().node().name();
    }

    /** Returns the sorted notes of a program on two nodes. */
    private static List<String> onTwoNodes(Simulation.Program program) {
        List<List<String>> transcripts = new Simulation(2, program).transcripts(1, 2).stream()
                .map(transcript -> transcript.lines().sorted().toList()).toList();
        assertEquals(transcripts.get(0), transcripts.get(1));
        return transcripts.get(0);
    }

    @Test
    void theFieldsOfEnums() {
        assertEquals(List.of("n1 [n1] 1 true first", "n2 [n2] 1 true first"), onTwoNodes(() -> {
            System.setProperty("role", node());
            Registry first = Registry.valueOf("FIRST");
            first.names.add(node());
            Thread.sleep(1_000);
            note(first.label + " " + first.names + " " + Registry.SECOND.count() + " " + (first.self.get() == first)
                    + " "
                    + switch (Registry.BY_LABEL.get(node())) {
                        case FIRST -> "first";
                        case SECOND -> "second";
                    });
        }));
    }

    @Test
    void theFieldsOfAnEnumWithoutConstants() {
        assertEquals(List.of("1", "1"), onTwoNodes(() -> note(Counters.STARTS.incrementAndGet())));
    }

    @Test
    void theConstantsOfEnumsKeepTheirIdentity() {
        Set<Registry> seen = new HashSet<>();
        onTwoNodes(() -> seen.add(Registry.FIRST));
        assertEquals(1, seen.size());
    }

    @Test
    void theFieldsOfInterfaces() {
        assertEquals(List.of("n1 2 n1", "n2 2 n2"), onTwoNodes(() -> {
            System.setProperty("role", node());
            String role = Settings.ROLE;
            Thread.sleep(1_000);
            note(role + " " + Inheriting.LENGTH + " " + Settings.class.getField("ROLE").get(null));
        }));
    }

    private static synchronized void load() throws InterruptedException {
        Thread.sleep(5_000);
        synchronized (OwnJvmTest.class) {
            OwnJvmTest.class.wait(5_000);
        }
    }

    @Test
    void theLocksOfClassesAndEnums() {
        assertEquals(List.of("done at 20s", "done at 20s"), onTwoNodes(() -> {
            load();
            Registry.FIRST.hold();
            noteTime("done");
        }));
    }

    @Test
    void theSettingsOfTheJdk() {
        ProxySelector real = ProxySelector.getDefault();
        assertEquals(List.of("null null en_US", "null null en_US"), onTwoNodes(() -> {
            note(Security.getProvider("own") + " " + Security.getProperty("own") + " " + Locale.getDefault());
            URL.setURLStreamHandlerFactory(protocol -> null);
            ProxySelector.setDefault(null);
            Security.addProvider(new Provider("own", "1", "") {});
            Security.setProperty("own", "set");
            assertNotNull(Security.getProvider("own"));
        }));
        assertSame(real, ProxySelector.getDefault());
        assertNull(Security.getProvider("own"));
    }

    @Test
    void theInterfacesHaveTheAddressOfTheNode() {
        assertEquals(List.of("[n1/10.0.0.1, localhost/127.0.0.1] true", "[n2/10.0.0.2, localhost/127.0.0.1] true"),
                onTwoNodes(() -> note(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                        .toList() + " " + InetAddress.getByName(node()).isReachable(1))));
    }

    @Test
    void theFiguresOfTheMachineFollowFromTheSeed() {
        Simulation figures = new Simulation(() -> {
            Thread.sleep(3_000);
            note(List.of(ManagementFactory.getRuntimeMXBean().getName(), Runtime.getRuntime().freeMemory(),
                    ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()));
            assertEquals(3_000, ManagementFactory.getRuntimeMXBean().getUptime());
        });
        List<String> transcripts = figures.transcripts(1, 2, 1);
        assertEquals(transcripts.get(0), transcripts.get(2));
        assertNotEquals(transcripts.get(0), transcripts.get(1));
        assertFalse(transcripts.get(0).contains("\n"), transcripts.get(0));
    }

    @Test
    void computingTakesALittleTime() {
        assertEquals("true true", transcript(() -> {
            long start = System.nanoTime();
            boolean advances = System.nanoTime() > start;
            for (int i = 0; i < 100_000; i++) {
                assertNotNull(Instant.now());
            }
            note(advances + " " + (System.nanoTime() - start < 25_000_000));
        }));
    }

    @Test
    void garbageIsCollectedOnlyOnRequest() {
        assertEquals("false\ncleaned\nremoved true", transcript(() -> {
            ReferenceQueue<Object> queue = new ReferenceQueue<>();
            WeakReference<Object> weak = new WeakReference<>(new Object(), queue);
            Cleaner.create().register(new Object(), () -> {
                throw new IllegalStateException("the JDK ignores this");
            });
            Cleaner.create().register(new Object(), () -> note("cleaned"));
            start("reaper", () -> note("removed " + (queue.remove() == weak)));
            Thread.sleep(1_000);
            ManagementFactory.getMemoryMXBean().gc();
            note(weak.get() == null);
            System.gc();
        }));
    }

    @Test
    void aPipeWaitsInSimulatedTime() {
        assertEquals("5000", transcript(() -> {
            PipedOutputStream output = new PipedOutputStream();
            PipedInputStream input = new PipedInputStream(output);
            start("writer", () -> {
                output.write(new byte[5_000]);
                output.close();
            });
            note(input.readAllBytes().length);
        }));
    }

    @Test
    void callsByReflectionAndThroughHandlesUseTheVirtualClock() {
        assertEquals("true true at 200s", transcript(() -> {
            long start = System.currentTimeMillis();
            Thread.class.getMethod("sleep", long.class).invoke(null, 100_000L);
            Object lock = new Object();
            synchronized (lock) {
                Object.class.getMethod("wait", long.class).invoke(lock, 100_000L);
            }
            LongSupplier handle = MethodHandleProxies.asInterfaceInstance(LongSupplier.class, MethodHandles.lookup()
                    .findStatic(System.class, "currentTimeMillis", MethodType.methodType(long.class)));
            long reflected = (long) System.class.getMethod("currentTimeMillis").invoke(null);
            noteTime(((reflected - start) / 1000 == 200) + " " + ((handle.getAsLong() - start) / 1000 == 200));
        }));
    }

    /** Defines its own copy of a class, as the loader of a plugin or a script does. */
    private static final class PluginLoader extends ClassLoader {
        PluginLoader(ClassLoader parent) {
            super(parent);
        }

        Class<?> copy(String name) throws IOException {
            try (InputStream in = OwnJvmTest.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            }
        }
    }

    public static final class Sleeper implements Callable<Long> {
        @Override
        public Long call() throws InterruptedException {
            long start = System.nanoTime();
            Thread.sleep(100_000);
            return (System.nanoTime() - start) / 1_000_000_000;
        }
    }

    @Test
    void theClassesOfAnotherLoaderUseTheVirtualClock() {
        assertEquals("100 at 100s", transcript(() -> noteTime(
                ((Callable<?>) new PluginLoader(null).copy(Sleeper.class.getName()).getConstructor().newInstance())
                        .call())));
    }

    public static final class Host {
        public static long calls;
    }

    public static final class CountingPlugin implements Runnable {
        @Override
        public void run() {
            Host.calls++;
        }
    }

    @Test
    void theClassesOfAnotherLoaderUseTheStaticFieldsOfTheirProcess() {
        assertEquals(List.of("11", "11"), onTwoNodes(() -> {
            Host.calls += 10;
            countIn(new PluginLoader(getClass().getClassLoader()));
            note(Host.calls);
        }));
    }

    @Test
    void anotherLoaderMayHaveItsOwnCopyOfAClass() {
        assertEquals("0 1", transcript(() -> {
            PluginLoader loader = new PluginLoader(getClass().getClassLoader());
            Class<?> copy = loader.copy(Host.class.getName());
            countIn(loader);
            note(Host.calls + " " + copy.getField("calls").get(null));
        }));
    }

    private static void countIn(PluginLoader loader) throws Exception {
        ((Runnable) loader.copy(CountingPlugin.class.getName()).getConstructor().newInstance()).run();
    }

    @Test
    void theEntriesOfAnArchiveHaveTheSimulatedTime() {
        assertEquals("2026-01-01", transcript(() -> {
            ZipEntry entry = new ZipEntry("a");
            try (ZipOutputStream zip = new ZipOutputStream(OutputStream.nullOutputStream())) {
                zip.putNextEntry(entry);
            }
            note(entry.getTimeLocal().toLocalDate());
        }));
    }

    @Test
    void theHttpClientAndServerOfTheJdkUseTheVirtualClock() {
        assertEquals("timed out at 100s", transcript(() -> {
            HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 8080), 0);
            server.createContext("/", unanswered -> {});
            server.start();
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:8080/"))
                    .timeout(Duration.ofMillis(100_500)).build();
            assertThrows(HttpTimeoutException.class,
                    () -> HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()));
            noteTime("timed out");
            long before = System.nanoTime();
            server.stop(20);
            assertTrue(System.nanoTime() - before > Duration.ofSeconds(19).toNanos());
        }));
    }

    @Test
    void eachProcessNumbersItsHttpClientsFromOne() {
        assertEquals("(1)\n(1)",
                new Simulation(2, () -> note(HttpClient.newHttpClient().toString().replaceAll(".*\\(", "(")))
                        .transcript());
    }

    @Test
    void aProcessFindsItsOwnHandleAndBeans() {
        assertEquals("2026-01-01T00:00:00Z\ntrue", transcript(() -> {
            note(ProcessHandle.of(ProcessHandle.current().pid()).orElseThrow().info().startInstant().orElseThrow());
            note(ManagementFactory.getPlatformMBeanServer()
                    .isRegistered(ManagementFactory.getClassLoadingMXBean().getObjectName()));
        }));
    }

    @Test
    void theRealKernelIsHidden() {
        assertEquals("6.1.0-heddle 6.1.0-heddle", transcript(() -> note(
                System.getProperty("os.version") + " " + ManagementFactory.getOperatingSystemMXBean().getVersion())));
    }

    @Test
    void crashedProcessesGiveUpTheirDirectMemory() {
        List<ByteBuffer> reachable = new ArrayList<>();
        new Simulation(() -> reachable.add(ByteBuffer.allocateDirect(130 << 20)))
                .with("at 1s crash n1", "at 2s recover n1").transcripts(1);
        assertEquals(List.of(0, 130 << 20), reachable.stream().map(ByteBuffer::capacity).toList());
    }

    @Test
    void aStepOfTheWallClockMovesNeitherSleepNorNanoTime() {
        assertEquals("monotonic 60, wall 57 at 60s", timedSleep("at 1s skew n1 -3000ms"));
    }

    @Test
    void driftMovesSleepAndBothClocks() {
        assertEquals("monotonic 60, wall 60 at 63s", timedSleep("at 1s drift n1 -3000ms"));
        assertEquals("monotonic 60, wall 60 at 57s", timedSleep("at 1s drift n1 +3000ms"));
    }

    private static String timedSleep(String fault) {
        return new Simulation(() -> {
            long nanos = System.nanoTime();
            long millis = System.currentTimeMillis();
            Thread.sleep(60_000);
            noteTime("monotonic " + (System.nanoTime() - nanos) / 1_000_000_000 + ", wall "
                    + (System.currentTimeMillis() - millis) / 1000);
        }).with(fault).transcript();
    }

    @Test
    void slicedPoolsDoNotPileUp() {
        List<ByteBuffer> pools = new ArrayList<>();
        new Simulation(() -> {
            ByteBuffer pool = ByteBuffer.allocateDirect(260 << 20);
            pool.slice().put((byte) 1);
            pools.add(pool);
        }).with("at 1s crash n1", "at 2s recover n1", "at 3s crash n1").transcripts(1);
        assertEquals(0, pools.get(0).capacity());
    }

    @Test
    void aViewOfDirectMemoryOutlivesItsProcess() {
        List<ByteBuffer> views = new ArrayList<>();
        new Simulation(() -> views.add(ByteBuffer.allocateDirect(130 << 20).putInt(8, 7).slice(8, 4)))
                .with("at 1s crash n1", "at 2s recover n1").transcripts(1);
        assertEquals(List.of(7, 7), views.stream().map(ByteBuffer::getInt).toList());
    }
}
