package dev.heddle.jvm.rewriting;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The transformation that marks the accesses to a few fields, and the creation of exceptions. It is applied to loaded
 * classes once an explanation knows which fields it needs, so that searches pay nothing for it.
 *
 * <p>Only the declaring class and the classes nested with it are marked. They make all accesses to a private field, and
 * to any field in Scala.
 */
final class FieldPoints implements ClassFileTransformer, Opcodes {
    private static final String THROWABLE = "java/lang/Throwable";

    private final Handlers handlers;
    /** The marked fields, by the outermost class of the class that declares them. No field is ever removed. */
    private final Map<String, Set<String>> fields = new ConcurrentHashMap<>();

    FieldPoints(Handlers handlers) {
        this.handlers = handlers;
    }

    /** Marks more fields, such as {@code com.example.Pool.idle}. A class that cannot be changed stays as it is. */
    void add(Collection<String> added, Instrumentation jvm) {
        List<String> changed = new ArrayList<>(fields.isEmpty() ? List.of(Throwable.class.getName()) : List.of());
        for (String field : added) {
            String nest = outermost(field.substring(0, field.lastIndexOf('.')));
            boolean isNew = fields.computeIfAbsent(nest, any -> ConcurrentHashMap.newKeySet()).add(field);
            if (isNew) {
                changed.add(nest);
            }
        }
        Class<?>[] loaded = jvm.getAllLoadedClasses();
        Class<?>[] types = List.of(loaded).stream()
                .filter(type -> changed.contains(outermost(type.getName())) && jvm.isModifiableClass(type))
                .toArray(Class<?>[]::new);
        try {
            jvm.retransformClasses(types);
        } catch (UnmodifiableClassException | LinkageError refused) {
            // The explanation then has fewer source lines.
        }
    }

    private static String outermost(String className) {
        int nested = className.indexOf('$');
        return nested < 0 ? className : className.substring(0, nested);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        if (THROWABLE.equals(name)) {
            return markThrowable(bytes);
        }
        Set<String> marked = name == null || loader == null ? null : fields.get(outermost(name.replace('/', '.')));
        if (marked == null) {
            return null;
        }
        ClassNode type = Code.read(bytes, 0);
        type.methods.forEach(method -> mark(method, marked));
        return Code.write(type, bytes);
    }

    private byte[] markThrowable(byte[] bytes) {
        ClassNode type = Code.read(bytes, 0);
        for (MethodNode method : type.methods) {
            if (method.name.equals("fillInStackTrace") && method.desc.startsWith("()")) {
                method.instructions.insert(Code.of(new VarInsnNode(ALOAD, 0), callOf(Handlers.Fixed.CREATE_EXCEPTION)));
            }
        }
        return Code.write(type, bytes);
    }

    private void mark(MethodNode method, Set<String> marked) {
        if (StaticFields.isAccessor(method.name)) {
            String name = method.name.replaceFirst("heddle\\$.et\\$", "");
            boolean writes = method.desc.endsWith(")V");
            find(name, marked).forEach(field -> method.instructions.insert(report(field, writes)));
            return;
        }
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof FieldInsnNode access) {
                boolean writes = access.getOpcode() == PUTFIELD || access.getOpcode() == PUTSTATIC;
                find(access.name, marked)
                        .forEach(field -> method.instructions.insertBefore(access, report(field, writes)));
            }
        }
    }

    /** Goes by the name alone, because an instruction may name a subclass of the declaring class. */
    private static List<String> find(String name, Set<String> marked) {
        return marked.stream().filter(field -> field.endsWith("." + name)).sorted().toList();
    }

    private InsnList report(String field, boolean writes) {
        return Code.of(new LdcInsnNode(field), new InsnNode(writes ? ICONST_1 : ICONST_0),
                callOf(Handlers.Fixed.USE_FIELD));
    }

    private MethodInsnNode callOf(Handlers.Fixed handler) {
        return Forwarding.callThroughBridge(handlers.get(handler));
    }
}
