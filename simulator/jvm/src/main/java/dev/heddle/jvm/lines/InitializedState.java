package dev.heddle.jvm.lines;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The static state that changed lines help to initialize. An initializer runs once, for the first test that uses its
 * class, so coverage does not show the other tests that depend on it. This analysis reads the bytecode instead.
 */
public final class InitializedState {
    private static final String INITIALIZER = "<clinit>";

    private final Function<String, Optional<byte[]>> classFiles;
    private final Function<String, Set<Integer>> changedLines;
    private final Map<String, Optional<ClassNode>> classes = new HashMap<>();
    private final Map<String, Boolean> changedClasses = new HashMap<>();

    /** A method as an instruction names it. It may be inherited. */
    private record MethodName(String owner, String name, String descriptor) {
        static MethodName initializerOf(String owner) {
            return new MethodName(owner, INITIALIZER, "()V");
        }
    }

    /**
     * Both functions take the internal name of a class.
     *
     * @param classFiles returns the class file, if the class belongs to the application
     */
    public InitializedState(
            Function<String, Optional<byte[]>> classFiles, Function<String, Set<Integer>> changedLines) {
        this.classFiles = classFiles;
        this.changedLines = changedLines;
    }

    /** Returns all lines of a class whose initializer has changed, or else those that use such a class's fields. */
    public Set<Integer> dependentLines(String className) {
        Set<Integer> lines = new HashSet<>();
        for (MethodNode method : read(className).map(type -> type.methods).orElse(List.of())) {
            int line = 0;
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof LineNumberNode number) {
                    line = number.line;
                }
                if (hasChanged(className) || staticFieldOwner(instruction).filter(this::hasChanged).isPresent()) {
                    lines.add(line);
                }
            }
        }
        return lines;
    }

    private static Optional<String> staticFieldOwner(AbstractInsnNode instruction) {
        boolean isStatic = instruction.getOpcode() == Opcodes.GETSTATIC || instruction.getOpcode() == Opcodes.PUTSTATIC;
        return isStatic ? Optional.of(((FieldInsnNode) instruction).owner) : Optional.empty();
    }

    private boolean hasChanged(String className) {
        return changedClasses.computeIfAbsent(className, name -> reachesChange(MethodName.initializerOf(name)));
    }

    /** Returns true if a method has a changed line, or may run one through its calls and the static fields it uses. */
    private boolean reachesChange(MethodName start) {
        Set<MethodName> visited = new HashSet<>();
        Deque<MethodName> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            MethodName next = open.pop();
            Optional<ClassNode> owner = read(next.owner);
            if (owner.isEmpty() || !visited.add(next)) {
                continue;
            }
            Optional<MethodNode> method = owner.get().methods.stream()
                    .filter(one -> one.name.equals(next.name) && one.desc.equals(next.descriptor)).findFirst();
            List<Integer> lines = method.map(MethodLines::of).orElse(List.of());
            if (!Collections.disjoint(lines, changedLines.apply(next.owner))) {
                return true;
            }
            method.ifPresent(code -> code.instructions.forEach(instruction -> usedBy(instruction).forEach(open::push)));
            if (method.isEmpty() || next.name.equals(INITIALIZER)) {
                supertypes(owner.get()).forEach(type -> open.push(new MethodName(type, next.name, next.descriptor)));
            }
        }
        return false;
    }

    private static Stream<String> supertypes(ClassNode type) {
        return Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
    }

    private static Stream<MethodName> usedBy(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return Stream.of(new MethodName(call.owner, call.name, call.desc));
        }
        if (instruction instanceof InvokeDynamicInsnNode lambda) {
            return Stream.of(lambda.bsmArgs).filter(Handle.class::isInstance).map(Handle.class::cast)
                    .map(body -> new MethodName(body.getOwner(), body.getName(), body.getDesc()));
        }
        return staticFieldOwner(instruction).map(MethodName::initializerOf).stream();
    }

    private Optional<ClassNode> read(String className) {
        return classes.computeIfAbsent(className, name -> classFiles.apply(name).map(InitializedState::parse));
    }

    private static ClassNode parse(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_FRAMES);
        return type;
    }
}
