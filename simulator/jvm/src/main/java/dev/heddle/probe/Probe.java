package dev.heddle.probe;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The agent that writes a {@link TestLaunch}. It replaces the methods through which test frameworks run their tests. By
 * then the build tool has applied all its filters and settings, so Heddle does not have to know them.
 */
public final class Probe {
    /** The system properties that describe this JVM or Heddle's Maven goal rather than the tests. */
    private static final Pattern NOT_OF_TESTS = Pattern.compile(
            "(sun\\.|heddle\\.(?!allowNative)|java\\.class\\.path"
                    + "|user\\.(timezone|language|country|region)|surefire\\.real\\.).*");
    private static final Pattern AGENT = Pattern.compile("-(javaagent|agentlib:jdwp|Xrunjdwp).*");
    /** Since 3.6, Surefire runs JUnit 4 and TestNG on the JUnit Platform, of which such a project has no jar. */
    private static final List<String> PLATFORM_DEPENDENCIES =
            List.of("org.junit.platform.commons.JUnitException", "org.opentest4j.TestAbortedException");

    private static final Map<Object, Object> INITIAL_PROPERTIES = new HashMap<>(System.getProperties());
    private static final SelectedTests TESTS = new SelectedTests();
    /** The jars of the frameworks that have been asked to run tests. Surefire adds those that a project lacks. */
    private static final Set<String> FRAMEWORK_JARS = new LinkedHashSet<>();
    private static Path result;
    private static boolean failed;

    private Probe() {}

    /** Called by the JVM. The option is the file to write. */
    public static void premain(String file, Instrumentation jvm) {
        result = Path.of(file);
        String scenarioEngine = FrameworkHook.SCENARIOS_RUN.owner;
        jvm.addTransformer(new ClassFileTransformer() {
            @Override
            public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain in, byte[] bytes) {
                if (loader == null || name == null
                        || (name.startsWith("dev/heddle/") && !name.equals(scenarioEngine))) {
                    return null;
                }
                try {
                    return hooked(name, bytes);
                } catch (RuntimeException | Error e) {
                    // The JVM would ignore the exception, and the framework's tests would be silently omitted.
                    fail("cannot rewrite " + name + ": " + e);
                    return null;
                }
            }
        });
    }

    /** Returns the class with calls to {@link #enter}, or null if it has no {@link FrameworkHook} method. */
    private static byte[] hooked(String className, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        List<FrameworkHook> hooks = new ArrayList<>();
        for (FrameworkHook hook : FrameworkHook.values()) {
            if (className.startsWith(hook.owner) && text.contains(hook.descriptor)) {
                hooks.add(hook);
            }
        }
        if (Boolean.getBoolean("testng.mode.dryrun")) {
            // This is how TestNG's engine discovers tests, before the build's filters apply.
            hooks.remove(FrameworkHook.TESTNG_RUN);
        }
        if (hooks.isEmpty()) {
            return null;
        }
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        for (MethodNode method : type.methods) {
            for (FrameworkHook hook : hooks) {
                if (method.name.equals(hook.method) && method.desc.endsWith(hook.descriptor)
                        && method.instructions.size() > 0 && (method.access & Opcodes.ACC_STATIC) == 0) {
                    insert(hook, method);
                }
            }
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void insert(FrameworkHook hook, MethodNode method) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(hook.name()));
        code.add(new VarInsnNode(Opcodes.ALOAD, 0));
        code.add(new VarInsnNode(Opcodes.ALOAD, method.desc.startsWith("()") ? 0 : 1));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(Probe.class), "enter",
                "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/Object;)V"));
        if (hook.runsTests) {
            code.add(new InsnNode(Opcodes.RETURN));
            method.instructions.clear();
            method.tryCatchBlocks.clear();
            method.localVariables = null;
            method.visibleLocalVariableAnnotations = null;
            method.invisibleLocalVariableAnnotations = null;
        }
        method.instructions.insert(code);
    }

    /** Called on entry to a {@link FrameworkHook} method. */
    public static synchronized void enter(String name, Object receiver, Object argument) throws IOException {
        FrameworkHook hook = FrameworkHook.valueOf(name);
        try {
            hook.collect(receiver, argument, TESTS);
        } catch (Throwable e) {
            // A framework would catch the exception, and its tests would be silently omitted.
            fail(e.toString());
        }
        if (hook.runsTests && !failed) {
            frameworkClasses(hook, receiver, argument).stream().map(type -> type.getProtectionDomain().getCodeSource())
                    .filter(source -> source != null && source.getLocation() != null)
                    .forEach(source -> FRAMEWORK_JARS
                            .add(Path.of(URI.create(source.getLocation().toString())).toString()));
            launch(receiver.getClass().desiredAssertionStatus()).write(result);
        }
    }

    /** Returns a class from each jar that a framework needs. */
    static List<Class<?>> frameworkClasses(FrameworkHook hook, Object receiver, Object argument) {
        List<Class<?>> classes = new ArrayList<>(List.of(receiver.getClass(), argument.getClass()));
        if (hook != FrameworkHook.PLATFORM_RUN) {
            return classes;
        }
        for (String name : PLATFORM_DEPENDENCIES) {
            try {
                classes.add(Class.forName(name, false, argument.getClass().getClassLoader()));
            } catch (ClassNotFoundException absent) {
                // The build runs its tests without this jar too.
            }
        }
        return classes;
    }

    private static synchronized void fail(String reason) {
        failed = true;
        try {
            TestLaunch.writeFailure(
                    "Heddle cannot list the tests of this framework; please report this: " + reason, result);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TestLaunch launch(boolean assertions) {
        List<String> flags = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        flags.removeIf(AGENT.asMatchPredicate());
        for (String name : new TreeSet<>(System.getProperties().stringPropertyNames())) {
            if (!NOT_OF_TESTS.matcher(name).matches()
                    && !System.getProperty(name).equals(INITIAL_PROPERTIES.get(name))) {
                flags.add("-D" + name + "=" + System.getProperty(name));
            }
        }
        // Locale and time zone properties set after JVM startup have no effect, except for a time zone that is not yet
        // in use.
        if (!System.getProperty("user.timezone", "").isEmpty()) {
            flags.add("-Duser.timezone=" + TimeZone.getDefault().getID());
        }
        flags.add(assertions ? "-ea" : "-da");
        Set<String> classPath = new LinkedHashSet<>(List.of(System
                .getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                .split(File.pathSeparator)));
        classPath.addAll(FRAMEWORK_JARS);
        classPath.removeIf(entry -> entry.isEmpty() || !Files.exists(Path.of(entry)));
        return new TestLaunch(System.getProperty("java.home"), System.getProperty("user.dir"), flags,
                new TreeMap<>(System.getenv()), new ArrayList<>(classPath), TESTS.names(), TESTS.unsupported());
    }
}
