package dev.heddle.jvm.rewriting;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.agent.AgentJar;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.bytebuddy.agent.Installer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicVerifier;

/**
 * Verifies every class of the JDK that Heddle rewrites. The JVM trusts these classes, so a wrong size of a stack would
 * abort it during a garbage collection.
 */
class RewrittenJdkTest {
    private static final String BEFORE = "before";
    private static Instrumentation instrumentation;

    /** Without its own verifier, the JVM passes a loaded class to the agent without frames. */
    @ParameterizedTest
    @CsvSource({"before, -", "after, -", "before, +", "after, +"})
    @Tag("long")
    void eachClassIsValid(String loaded, String verifierOfJvm, @TempDir Path directory) throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                AgentJar.flag(directory.resolve("agent.jar")), "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:" + verifierOfJvm + "BytecodeVerificationLocal", "-Xlog:disable",
                "-cp", System.getProperty("java.class.path"), getClass().getName(), loaded)
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes()).strip();
        assertTrue(output.matches("\\d{3,} classes are valid"), output);
    }

    @Test
    void theMethodsThatAreNotParsedNeedNoRewriting() throws IOException {
        JdkRewriter rewriter = new JdkRewriter(Agent.HANDLERS);
        for (String name : jdkClasses().stream().filter(each -> rewriter.isRewritten(null, each)).toList()) {
            byte[] original;
            try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
                original = in.readAllBytes();
            }
            byte[] guarded = rewriter.callsNatives(name)
                    ? rewriteAll(original, ClassReader.EXPAND_FRAMES, rewriter.nativeCalls)
                    : original;
            assertArrayEquals(normalize(rewriteAll(guarded, 0, rewriter.interceptions)),
                    normalize(rewriter.transform(null, name, null, null, original)), name);
        }
    }

    private static byte[] rewriteAll(byte[] bytes, int options, PartialClass.Rewriting rewriting) {
        ClassNode type = Code.read(bytes, options);
        type.methods.forEach(method -> rewriting.rewrite(type, method));
        return Code.write(type, bytes);
    }

    private static byte[] normalize(byte[] bytes) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        Code.read(bytes, ClassReader.EXPAND_FRAMES).accept(writer);
        return writer.toByteArray();
    }

    /** Loads all rewritten classes before or after the agent's start, and prints the defects of their bytecode. */
    public static void main(String[] arguments) throws Exception {
        instrumentation = Installer.getInstrumentation();
        JdkRewriter selection = new JdkRewriter(Agent.HANDLERS);
        List<String> names = jdkClasses().stream().filter(name -> selection.isRewritten(null, name)).toList();
        if (arguments[0].equals(BEFORE)) {
            load(names);
        }
        Agent.install();
        Map<String, byte[]> rewritten = recordRewrittenClasses();
        Set<Class<?>> early = Set.of(instrumentation.getAllLoadedClasses());
        // Retransforming repeats what the agent has done to the classes that were loaded before it.
        instrumentation.retransformClasses(load(names).stream().filter(early::contains).toArray(Class<?>[]::new));
        Agent.install();
        names.forEach(name -> verify(name, rewritten.get(name)));
        System.out.println(names.size() + " classes are valid");
    }

    private static List<String> jdkClasses() throws IOException {
        List<String> names = new ArrayList<>();
        for (ResolvedModule module : ModuleLayer.boot().configuration().modules()) {
            try (ModuleReader reader = module.reference().open()) {
                reader.list().filter(file -> file.endsWith(".class"))
                        .forEach(file -> names.add(file.replace(".class", "")));
            }
        }
        return names;
    }

    /** Loads and links classes. Linking runs the verifier of the JVM, if that is on. */
    private static List<Class<?>> load(List<String> names) throws ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : names) {
            Class<?> type = Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
            type.getDeclaredMethods();
            classes.add(type);
        }
        return classes;
    }

    /** Adds a transformer behind Heddle's. Returns the bytes that it has seen so far, by class. */
    private static Map<String, byte[]> recordRewrittenClasses() {
        Map<String, byte[]> seen = Collections.synchronizedMap(new HashMap<>());
        instrumentation.addTransformer(new ClassFileTransformer() {
            @Override
            public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain in, byte[] bytes) {
                seen.put(name, bytes);
                return null;
            }
        }, true);
        return seen;
    }

    private static void verify(String name, byte[] bytes) {
        for (MethodNode method : Code.read(Objects.requireNonNull(bytes, name), 0).methods) {
            try {
                new Analyzer<>(new BasicVerifier()).analyze(name, method);
            } catch (AnalyzerException e) {
                System.out.println(name + "." + method.name + ": " + e.getMessage());
            }
        }
    }
}
