package dev.heddle.jvm.lines;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** The source lines of methods, as recorded in class files. */
public final class MethodLines {
    private MethodLines() {}

    /** Returns the first line of a frame's method, or 0 if the loader has no class file with that frame. */
    public static int first(StackTraceElement frame, ClassLoader loader) {
        return methods(frame.getClassName(), loader).stream()
                .filter(method -> method.name.equals(frame.getMethodName())).map(MethodLines::of)
                .filter(lines -> lines.contains(frame.getLineNumber())).map(Collections::min).findFirst().orElse(0);
    }

    /**
     * Returns the first line of the outermost method whose source contains a frame, which may be in a lambda or an
     * anonymous class. Ignores constructors, because their lines are spread over their class.
     */
    public static Optional<StackTraceElement> enclosing(StackTraceElement frame, ClassLoader loader) {
        String className = frame.getClassName().replaceFirst("(\\$\\$anon(fun)?)?\\$\\d.*", "");
        Optional<StackTraceElement> outermost = Optional.empty();
        int longest = -1;
        for (MethodNode method : methods(className, loader)) {
            IntSummaryStatistics lines = of(method).stream().mapToInt(Integer::intValue).summaryStatistics();
            boolean containsFrame = lines.getMin() <= frame.getLineNumber() && frame.getLineNumber() <= lines.getMax();
            if (containsFrame && !method.name.startsWith("<") && lines.getMax() - lines.getMin() > longest) {
                longest = lines.getMax() - lines.getMin();
                outermost =
                        Optional.of(new StackTraceElement(className, method.name, frame.getFileName(), lines.getMin()));
            }
        }
        return outermost;
    }

    private static List<MethodNode> methods(String className, ClassLoader loader) {
        ClassNode type = new ClassNode();
        try (InputStream file = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            if (file != null) {
                new ClassReader(file).accept(type, ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            return List.of();
        }
        return type.methods;
    }

    /** Returns the name of a class's source file, such as {@code Cart.java}, or an empty string. */
    public static String sourceFile(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE);
        return Objects.toString(type.sourceFile, "");
    }

    static List<Integer> of(MethodNode method) {
        return Stream.of(method.instructions.toArray()).filter(LineNumberNode.class::isInstance)
                .map(node -> ((LineNumberNode) node).line).toList();
    }
}
