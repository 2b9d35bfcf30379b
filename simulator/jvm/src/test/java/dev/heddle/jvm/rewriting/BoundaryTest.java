package dev.heddle.jvm.rewriting;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.agent.Agent;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Compares the running JDK with the inventory in docs/boundary.md, and with the interceptions. */
@Tag("long")
class BoundaryTest {
    private static final Pattern ENTRY = Pattern.compile("(?m)^- `([^`]+)`(?::((?:.|\\n  )*))?");

    /** The callers of intercepted native methods that only ever have the descriptors of real sockets and watchers. */
    private static final Pattern WITHOUT_FILES = Pattern.compile(
            "sun/nio/(ch/(Socket|Datagram|Inherited|SinkChannel|SourceChannel|Unix(Asynchronous|Dispatcher))"
                    + "|fs/LinuxWatchService).*");

    /** The methods of {@code java.lang} that read a clock or wait. */
    private static final Set<String> TIME_METHODS = Set.of("currentTimeMillis", "nanoTime", "sleep", "wait");
    /** The classes of the JDK, each with the name of its module. */
    private static final Map<ClassNode, String> MODULES = new LinkedHashMap<>();

    /** The classes with a final static field that holds a mutable object. */
    private static final Set<String> WITH_MUTABLE_CONSTANTS = new HashSet<>();

    @BeforeAll
    static void readJdk() throws IOException {
        for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
            String name = module.descriptor().name();
            try (ModuleReader reader = module.open()) {
                for (String file : reader.list().filter(one -> one.endsWith(".class")).toList()) {
                    try (InputStream in = reader.open(file).orElseThrow()) {
                        byte[] bytes = in.readAllBytes();
                        boolean needsCode = file.startsWith("sun/nio/") || file.startsWith("java/io/")
                                || file.startsWith("java/util/")
                                || TIME_METHODS.stream().anyMatch(new String(bytes, ISO_8859_1)::contains);
                        ClassNode type = Code.read(bytes, needsCode ? 0 : ClassReader.SKIP_CODE);
                        MODULES.put(type, name);
                        if (MutableConstants.areIn(bytes)) {
                            WITH_MUTABLE_CONSTANTS.add(type.name);
                        }
                    }
                }
            }
        }
    }

    @AfterAll
    static void forgetJdk() {
        MODULES.clear();
    }

    /** Returns the classes with a property that a section of the inventory does not list. */
    private static Set<String> unknown(String heading, Predicate<ClassNode> property) throws IOException {
        String section =
                Files.readString(Path.of("../../docs/boundary.md")).split("\n## " + heading)[1].split("\n## ")[0];
        Set<String> known = new HashSet<>();
        ENTRY.matcher(section).results().forEach(entry -> {
            known.add(entry.group(1));
            Stream.ofNullable(entry.group(2)).flatMap(names -> Stream.of(names.split(",")))
                    .forEach(name -> known.add(entry.group(1) + "." + name.strip()));
        });
        return MODULES.keySet().stream().filter(property).filter(type -> !known.contains(MODULES.get(type) + "/"))
                .map(type -> type.name.replace('/', '.').replaceFirst("\\$.*", ""))
                .filter(name -> !known.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void eachClassWithNativeMethodsIsKnown() throws IOException {
        assertEquals(Set.of(), unknown("Classes with native methods",
                type -> type.methods.stream().anyMatch(method -> Modifier.isNative(method.access))));
    }

    @Test
    void eachClassWithStaticVariablesIsKnown() throws IOException {
        assertEquals(Set.of(),
                unknown("Classes with static fields", type -> type.fields.stream().anyMatch(
                        field -> (field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC))
                                == Opcodes.ACC_STATIC)));
    }

    @Test
    void eachClassWithMutableObjectsInFinalStaticFieldsIsKnown() throws IOException {
        assertEquals(Set.of(),
                unknown("Classes with static fields", type -> WITH_MUTABLE_CONSTANTS.contains(type.name)));
    }

    @Test
    void eachClassThatUsesTheRealClockIsKnown() throws IOException {
        assertEquals(Set.of(), unknown("Classes that use the real clock", type -> !JdkRewriter.isCaller(type.name)
                && callsOf(type)
                        .anyMatch(call -> call.owner.startsWith("java/lang/") && TIME_METHODS.contains(call.name))));
    }

    private static Stream<MethodInsnNode> callsOf(ClassNode type) {
        return type.methods.stream().flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance).map(MethodInsnNode.class::cast);
    }

    @Test
    void eachClassThatHashesTheKeysOfATableIsRewritten() {
        assertEquals(List.of(), MODULES.keySet().stream()
                .filter(type -> !JdkRewriter.isCaller(type.name))
                .filter(type -> type.methods.stream().anyMatch(method -> Stream.of(method.instructions.toArray())
                        .anyMatch(one -> one instanceof MethodInsnNode call && KeySites.hashesKey(type, method, call))))
                .map(type -> type.name).toList());
    }

    @Test
    void eachCallOfAnInterceptedNativeMethodIsRewritten() {
        JdkRewriter rewriter = new JdkRewriter(Agent.HANDLERS);
        CallSites calls = new CallSites(Agent.HANDLERS, null, Code::call);
        assertEquals(List.of(), MODULES.keySet().stream()
                .filter(type -> !rewriter.callsNatives(type.name) && !WITHOUT_FILES.matcher(type.name).matches())
                .filter(type -> callsOf(type).anyMatch(call -> calls.findNative(
                        call.owner, call.name, call.desc, call.getOpcode() == Opcodes.INVOKESTATIC) != null))
                .map(type -> type.name).toList());
    }
}
