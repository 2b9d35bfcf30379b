package dev.heddle.jvm.lines;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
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
        ClassNode type = new ClassNode();
        try (InputStream file = loader.getResourceAsStream(frame.getClassName().replace('.', '/') + ".class")) {
            if (file != null) {
                new ClassReader(file).accept(type, ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            return 0;
        }
        return type.methods.stream().filter(method -> method.name.equals(frame.getMethodName())).map(MethodLines::of)
                .filter(lines -> lines.contains(frame.getLineNumber())).map(Collections::min).findFirst().orElse(0);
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
