package dev.heddle.jvm.rewriting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A checksum of a lambda's code. It depends neither on the lambda's position nor on other code in its class. */
public final class LambdaDigest {
    private final ClassNode owner = new ClassNode();
    private final Set<MethodNode> visited = new HashSet<>();
    private final CRC32 checksum = new CRC32();

    private LambdaDigest() {}

    /** Returns eight hexadecimal digits for the method that the compiler generated for a lambda. */
    public static String of(Method lambda) {
        LambdaDigest digest = new LambdaDigest();
        Class<?> type = lambda.getDeclaringClass();
        try (InputStream bytes = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            new ClassReader(bytes).accept(digest.owner, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class file of " + type.getName(), e);
        }
        digest.addCall(digest.owner.name, lambda.getName());
        return String.format("%08x", digest.checksum.getValue());
    }

    /** Adds the code of a nested lambda, or the name of any other method. */
    private void addCall(String type, String name) {
        MethodNode nested = owner.methods.stream().filter(method -> type.equals(owner.name) && method.name.equals(name)
                && (method.access & Opcodes.ACC_SYNTHETIC) != 0).findFirst().orElse(null);
        if (nested == null) {
            add(type + "." + name);
        } else if (visited.add(nested)) {
            nested.instructions.forEach(this::addInstruction);
        }
    }

    private void addInstruction(AbstractInsnNode instruction) {
        add(instruction.getOpcode());
        if (instruction instanceof MethodInsnNode call) {
            addCall(call.owner, call.name);
        } else if (instruction instanceof FieldInsnNode field) {
            add(field.owner + "." + field.name);
        } else if (instruction instanceof LdcInsnNode constant) {
            add(constant.cst);
        } else if (instruction instanceof IntInsnNode number) {
            add(number.operand);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            Stream.of(dynamic.bsmArgs).forEach(this::add);
        }
    }

    private void add(Object value) {
        if (value instanceof Handle handle) {
            addCall(handle.getOwner(), handle.getName());
        } else {
            // Compilers number local classes and methods by their position.
            checksum.update((value + " ").replaceAll("\\$[0-9]+", "").getBytes(StandardCharsets.UTF_8));
        }
    }
}
