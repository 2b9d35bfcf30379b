package dev.heddle.loading;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The source lines of methods, as class files list them. */
public final class MethodLines {
    private MethodLines() {}

    /** Returns the first line of a frame's method, or 0 if the loader has no class file with that frame. */
    public static int first(StackTraceElement frame, ClassLoader loader) {
        List<TreeSet<Integer>> overloads = new ArrayList<>();
        try (InputStream file = loader.getResourceAsStream(TargetClassLoader.resourceOf(frame.getClassName()))) {
            if (file != null) {
                new ClassReader(file).accept(collector(frame.getMethodName(), overloads), ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            return 0;
        }
        return overloads.stream().filter(lines -> lines.contains(frame.getLineNumber())).map(TreeSet::first).findFirst()
                .orElse(0);
    }

    private static ClassVisitor collector(String method, List<TreeSet<Integer>> overloads) {
        return new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                if (!name.equals(method)) {
                    return null;
                }
                TreeSet<Integer> lines = new TreeSet<>();
                overloads.add(lines);
                return new MethodVisitor(Opcodes.ASM9) {
                    @Override
                    public void visitLineNumber(int line, Label start) {
                        lines.add(line);
                    }
                };
            }
        };
    }
}
