package dev.heddle.jvm.heap;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The method that a compiler has generated for a lambda. The lambda's own class has no line, and only numbers its
 * fields.
 */
record LambdaSource(String file, MethodNode body) {
    /** Returns empty for any other class, for a method reference, and if the class file cannot be read. */
    static Optional<LambdaSource> of(Class<?> type) {
        if (!type.getName().contains("$$Lambda") || type.getModule().isNamed()) {
            return Optional.empty();
        }
        String host = type.getName().substring(0, type.getName().indexOf("$$Lambda")).replace('.', '/');
        try (InputStream bytes = type.getClassLoader().getResourceAsStream(host + ".class")) {
            ClassNode node = new ClassNode();
            new ClassReader(bytes).accept(node, ClassReader.SKIP_FRAMES);
            String name = nameOfBody(type, host);
            return node.methods.stream().filter(method -> method.name.equals(name)).findFirst()
                    .map(body -> new LambdaSource(node.sourceFile, body));
        } catch (IOException | ReflectiveOperationException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the name of the generated method that a lambda's class calls, or an empty string. */
    private static String nameOfBody(Class<?> lambda, String host) throws ReflectiveOperationException {
        Method getPool = Class.class.getDeclaredMethod("getConstantPool");
        getPool.setAccessible(true);
        Object pool = getPool.invoke(lambda);
        int size = (int) pool.getClass().getMethod("getSize").invoke(pool);
        for (int i = 1; i < size; i++) {
            if (!pool.getClass().getMethod("getTagAt", int.class).invoke(pool, i).toString().endsWith("METHODREF")) {
                continue;
            }
            String[] member = (String[]) pool.getClass().getMethod("getMemberRefInfoAt", int.class).invoke(pool, i);
            if (member[0].equals(host) && member[1].matches("(lambda|\\$anonfun)\\$.*")) {
                return member[1].replace("$adapted", "");
            }
        }
        return "";
    }

    /** Returns the lambda's first line, such as {@code Cart.java:41}. */
    String location() {
        return Stream.of(body.instructions.toArray()).filter(LineNumberNode.class::isInstance).findFirst()
                .map(first -> file + ":" + ((LineNumberNode) first).line).orElse(file);
    }

    /** Returns the name of the captured variable with a 0-based position, if the class was compiled with names. */
    Optional<String> captured(int position) {
        boolean capturesThis = (body.access & Opcodes.ACC_STATIC) == 0;
        if (capturesThis && position == 0) {
            return Optional.of("this");
        }
        int receiverSlots = capturesThis ? 1 : 0;
        int slot = receiverSlots + Stream.of(Type.getArgumentTypes(body.desc)).limit(position - receiverSlots)
                .mapToInt(Type::getSize).sum();
        return Stream.ofNullable(body.localVariables).flatMap(variables -> variables.stream())
                .filter(variable -> variable.index == slot).findFirst()
                .map(variable -> variable.name.replaceFirst("\\$\\d+$", ""));
    }
}
