package dev.heddle.jvm.lines;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The string literals of methods. They distinguish the author of an SQL statement from a helper that runs it. */
public final class Literals {
    /** The length from which a literal has more than a verb such as "SELECT ". */
    private static final int MIN_LENGTH = 8;

    /** The beginning of each literal, up to its first parameter or line break, by method name and descriptor. */
    private static final ClassValue<Map<String, List<String>>> BEGINNINGS = new ClassValue<>() {
        @Override
        protected Map<String, List<String>> computeValue(Class<?> type) {
            return parse(type).methods.stream()
                    .collect(Collectors.toMap(method -> method.name + method.desc, Literals::beginnings));
        }
    };

    private Literals() {}

    /** Returns true if a text begins like one of the literals in a frame's method. */
    public static boolean hasPrefixOf(StackWalker.StackFrame frame, String text) {
        return BEGINNINGS.get(frame.getDeclaringClass())
                .getOrDefault(frame.getMethodName() + frame.getDescriptor(), List.of()).stream()
                .anyMatch(text.strip()::startsWith);
    }

    /** Returns a class as it was compiled, or an empty one if its file cannot be read. */
    public static ClassNode parse(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            ClassNode parsed = new ClassNode();
            new ClassReader(file).accept(parsed, 0);
            return parsed;
        } catch (IOException | IllegalArgumentException unreadable) {
            return new ClassNode();
        }
    }

    private static List<String> beginnings(MethodNode method) {
        return Stream.of(method.instructions.toArray()).flatMap(Literals::constants).filter(String.class::isInstance)
                .map(literal -> ((String) literal).stripLeading().split("[?:%{\\p{Cntrl}]", 2)[0])
                .filter(beginning -> beginning.length() >= MIN_LENGTH).toList();
    }

    private static Stream<Object> constants(AbstractInsnNode instruction) {
        if (instruction instanceof LdcInsnNode load) {
            return Stream.of(load.cst);
        }
        if (instruction instanceof InvokeDynamicInsnNode concatenation) {
            return Stream.of(concatenation.bsmArgs);
        }
        return Stream.empty();
    }
}
