package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** Static fields and the JDK's settings belong to one process. */
@ExtendWith(Rewritten.class)
class StaticStateTest {
    private static final String PROPERTY = "heddle.test.property";

    static class Counter {
        static final List<String> NAMES = new ArrayList<>();
        static int count;
        static double sum = 0.5;
    }

    static class Subclass extends Counter {}

    static class Started {
        static final long AT_MILLIS = System.currentTimeMillis();
    }

    static class Slow {
        static int value;

        static {
            noteTime("initializing");
            LockSupport.parkNanos(SECONDS.toNanos(2));
            value = 7;
        }
    }

    static class Broken {
        static int value = Integer.parseInt("none");
    }

    static class Shared {
        static final ExecutorService POOL = Executors.newSingleThreadExecutor();
    }

    static class Guarded {
        static final Object LOCK = new Object();
    }

    record Limit(int value) {
        static final Limit DEFAULT = new Limit(3);
    }

    /** Returns the transcript of two nodes, of which one is restarted. Each process must tell the same lines. */
    private static String inEachProcess(Simulation.Program program) {
        List<String> lines = new Simulation(2, program).with("at 5s crash n1", "at 6s recover n1").transcript().lines()
                .toList();
        assertEquals(Collections.nCopies(3, lines.get(0)), lines);
        return lines.get(0);
    }

    @Test
    void aThreadFactoryThatOutlivesAnExecutionCountsAnew() {
        ThreadFactory shared = Thread.ofVirtual().name("worker-", 5).factory();
        assertEquals("worker-5 worker-6 worker-0", transcript(() -> {
            ThreadFactory own = Thread.ofPlatform().name("worker-", 0).factory();
            note(shared.newThread(() -> {}).getName() + " " + shared.newThread(() -> {}).getName() + " "
                    + own.newThread(() -> {}).getName());
        }));
    }

    @Test
    void eachProcessHasItsOwnFields() {
        assertEquals("2 1.5 [a]", inEachProcess(() -> {
            Counter.count++;
            Counter.sum++;
            Counter.NAMES.add("a");
            Thread.sleep(1_000);
            Subclass.count++;
            note(Counter.count + " " + Counter.sum + " " + Counter.NAMES);
        }));
    }

    @Test
    void eachProcessHasItsOwnStaticLock() {
        assertEquals("waited 0 ms", inEachProcess(() -> {
            long before = System.currentTimeMillis();
            synchronized (Guarded.LOCK) {
                note("waited " + (System.currentTimeMillis() - before) + " ms");
                Thread.sleep(1_000);
            }
        }));
    }

    @Test
    void reflectionSeesTheFieldsOfTheProcess() {
        assertEquals("1 1.5", inEachProcess(() -> {
            Field count = Counter.class.getDeclaredField("count");
            Field sum = Counter.class.getDeclaredField("sum");
            int before = count.getInt(null);
            Thread.sleep(1_000);
            count.setInt(null, before + 1);
            Thread.sleep(1_000);
            sum.set(null, sum.getDouble(null) + 1);
            Thread.sleep(1_000);
            note(count.get(null) + " " + sum.get(null));
        }));
    }

    @Test
    void aHandleSeesAnInitializedField() {
        assertEquals("0.5", inEachProcess(
                () -> note(MethodHandles.lookup().findStaticVarHandle(Counter.class, "sum", double.class).get())));
    }

    @Test
    void eachProcessMayGenerateTheSameClass() {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, 0, "dev/heddle/programs/Generated", null, "java/lang/Object", null);
        byte[] bytes = type.toByteArray();
        var loader = new ClassLoader() {
            Class<?> define() {
                return defineClass(null, bytes, 0, bytes.length);
            }
        };
        assertEquals("Generated Generated", inEachProcess(() -> note(
                MethodHandles.lookup().defineClass(bytes).getSimpleName() + " " + loader.define().getSimpleName())));
    }

    @Test
    void eachProcessHasItsOwnFieldsOfAGeneratedClass() {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, 0, "dev/heddle/programs/GeneratedCounter", null, "java/lang/Object", null);
        type.visitField(Opcodes.ACC_STATIC, "count", "I", null, null);
        byte[] bytes = type.toByteArray();
        assertEquals("1", inEachProcess(() -> {
            Field count = MethodHandles.lookup().defineClass(bytes).getDeclaredField("count");
            count.setInt(null, count.getInt(null) + 1);
            note(count.get(null));
        }));
    }

    @Test
    void aSyntheticClassWithMethodsIsNotACompilersTable() {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, Opcodes.ACC_SYNTHETIC, "dev/heddle/programs/Bean", null, "java/lang/Object", null);
        type.visitField(Opcodes.ACC_STATIC, "count", "I", null, null);
        type.visitMethod(Opcodes.ACC_NATIVE, "create", "()V", null, null);
        byte[] bytes = type.toByteArray();
        assertEquals("1", inEachProcess(() -> {
            Field count = MethodHandles.lookup().defineClass(bytes).getDeclaredField("count");
            count.setInt(null, count.getInt(null) + 1);
            note(count.get(null));
        }));
    }

    @Test
    void anInitializerThatReadsTheClockRunsInEachProcess() {
        assertEquals("0", inEachProcess(() -> note(System.currentTimeMillis() - Started.AT_MILLIS)));
    }

    @Test
    void eachProcessHasItsOwnStaticPool() {
        assertEquals("pool-1-thread-1",
                inEachProcess(() -> note(Shared.POOL.submit(() -> Thread.currentThread().getName()).get())));
    }

    @Test
    void constantsKeepTheirIdentity() {
        List<Limit> seen = new ArrayList<>();
        new Simulation(2, () -> seen.add(Limit.DEFAULT)).transcripts(1, 2);
        assertEquals(4, seen.stream().filter(limit -> limit == seen.get(0)).count());
    }

    @Test
    void otherThreadsWaitForTheInitializer() {
        assertEquals("initializing at 0s\n7 at 2s\n7 at 2s", transcript(() -> {
            start("a", () -> noteTime(Slow.value));
            start("b", () -> noteTime(Slow.value));
        }));
    }

    @Test
    void aFailedInitializerFailsInEachProcess() {
        assertEquals("failed twice", inEachProcess(() -> {
            assertThrows(ExceptionInInitializerError.class, () -> note(Broken.value));
            assertThrows(NoClassDefFoundError.class, () -> note(Broken.value));
            note("failed twice");
        }));
    }

    @Test
    void eachProcessHasItsOwnSystemProperties() {
        assertEquals("null, then 1, then 2", inEachProcess(() -> {
            String before = System.setProperty(PROPERTY, "1");
            Thread.sleep(1_000);
            int set = Integer.getInteger(PROPERTY);
            Properties replaced = new Properties(System.getProperties());
            replaced.setProperty(PROPERTY, "2");
            System.setProperties(replaced);
            note(before + ", then " + set + ", then " + System.getProperty(PROPERTY));
        }));
        assertNull(System.getProperty(PROPERTY));
    }

    @Test
    void eachProcessHasItsOwnTimeZoneAndLocale() {
        TimeZone zone = TimeZone.getDefault();
        Locale locale = Locale.getDefault();
        assertEquals("UTC true, then Asia/Tokyo fr_CA 0,5", inEachProcess(() -> {
            String before = ZoneId.systemDefault() + " " + Locale.getDefault().equals(Locale.US);
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            Locale.setDefault(Locale.CANADA_FRENCH);
            Thread.sleep(1_000);
            note(before + ", then " + ZoneId.systemDefault() + " " + Locale.getDefault() + String.format(" %.1f", 0.5));
        }));
        assertEquals(List.of(zone, locale), List.of(TimeZone.getDefault(), Locale.getDefault()));
    }

    @Test
    void eachProcessHasItsOwnStandardStreams() {
        assertEquals("own", inEachProcess(() -> {
            ByteArrayOutputStream own = new ByteArrayOutputStream();
            System.setOut(new PrintStream(own));
            Thread.sleep(1_000);
            System.out.print("own");
            note(own);
        }));
        assertEquals("n1 OUT logged", transcript(() -> System.out.println("logged")));
    }

    @Test
    void eachProcessHasItsOwnManagementBeans() {
        assertEquals("true", inEachProcess(() -> {
            ObjectName name = new ObjectName("shop:type=Timer");
            ManagementFactory.getPlatformMBeanServer().registerMBean(new javax.management.timer.Timer(), name);
            note(ManagementFactory.getPlatformMBeanServer().isRegistered(name)
                    && ManagementFactory.getPlatformMBeanServer().isRegistered(
                            new ObjectName(ManagementFactory.RUNTIME_MXBEAN_NAME)));
        }));
    }

    static class Reflected {
        static int count = 1;
        static String name = "a";
    }

    @Test
    void handlesAndReflectionReachTheFieldsOfTheirOwnProcess() {
        assertEquals("13 13 13 ab\n13 13 13 ab", new Simulation(2, () -> {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            VarHandle count = lookup.findStaticVarHandle(Reflected.class, "count", int.class);
            MethodHandle getter = lookup.findStaticGetter(Reflected.class, "count", int.class);
            Field name = Reflected.class.getDeclaredField("name");
            Reflected.count += 2;
            // Both processes use the class before either goes on.
            Thread.sleep(1000);
            count.getAndAdd(10);
            name.set(null, name.get(null) + "b");
            note(Reflected.count + " " + MethodHandleProxies.asInterfaceInstance(IntSupplier.class, getter).getAsInt()
                    + " " + Reflected.class.getDeclaredField("count").getLong(null) + " " + Reflected.name);
        }).transcript());
    }

    @Test
    void reflectionShowsAClassAsItWasCompiled() {
        assertEquals("[] true", transcript(() -> note(List.of(Started.class.getDeclaredMethods()) + " "
                + Modifier.isFinal(Started.class.getDeclaredField("AT_MILLIS").getModifiers()))));
    }

    static class Contended {
        static long sum;
    }

    @Test
    void simulationsOnSeveralThreadsUseOneClassAtOnce() throws Exception {
        Callable<List<String>> simulation = () -> new Simulation(() -> {
            for (int i = 0; i < 200_000; i++) {
                Contended.sum++;
            }
            note(Contended.sum);
        }).transcripts(1, 2, 3, 4, 5);
        ExecutorService workers = Executors.newFixedThreadPool(3);
        try {
            for (Future<List<String>> transcripts : workers.invokeAll(Collections.nCopies(3, simulation))) {
                assertEquals(Collections.nCopies(5, "200000"), transcripts.get());
            }
        } finally {
            workers.shutdown();
        }
    }

    static class SlowConstant {
        static final Limit LIMIT = new Limit(5);

        static {
            LockSupport.parkNanos(SECONDS.toNanos(2));
        }
    }

    @Test
    void aConstantKeepsItsIdentityIfTwoProcessesInitializeItAtOnce() {
        assertEquals("true", inEachProcess(() -> {
            Limit first = SlowConstant.LIMIT;
            note(first == SlowConstant.LIMIT);
        }));
    }
}
