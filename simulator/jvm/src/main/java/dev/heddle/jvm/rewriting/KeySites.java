package dev.heddle.jvm.rewriting;

import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The calls with which the JDK's hash tables hash a key. Each one first passes the key and the table to a handler,
 * which returns the object to hash. A table would lose keys if one of its calls were missed.
 */
final class KeySites implements Opcodes {
    /** The name of the static method that hashes the keys of some tables. Their views and iterators call it too. */
    static final String HASH = "hash";

    private static final Set<String> WITH_STATIC_HASH =
            Set.of("java/util/HashMap", "java/util/LinkedHashMap", "java/util/IdentityHashMap");
    /** The tables that call a key's {@code hashCode} in their own instance methods. */
    private static final Set<String> WITH_DIRECT_CALLS = Set.of("java/util/concurrent/ConcurrentHashMap",
            "java/util/WeakHashMap", "java/util/ImmutableCollections$SetN", "java/util/ImmutableCollections$MapN");

    private KeySites() {}

    static boolean hashesKey(ClassNode type, MethodNode method, MethodInsnNode call) {
        if (call.name.equals(HASH)) {
            return WITH_STATIC_HASH.contains(call.owner);
        }
        return call.name.equals("hashCode") && WITH_DIRECT_CALLS.contains(type.name) && !method.name.equals("hashCode");
    }

    /** Returns the code that precedes a call that {@link #hashesKey}. */
    static InsnList before(ClassNode type, MethodInsnNode call, MethodInsnNode handler) {
        InsnList code = Code.of(new VarInsnNode(ALOAD, 0));
        int nested = type.name.indexOf('$');
        if (nested >= 0 && call.name.equals(HASH)) {
            code.add(new FieldInsnNode(GETFIELD, type.name, "this$0",
                    Type.getObjectType(type.name.substring(0, nested)).getDescriptor()));
        }
        code.add(handler);
        // In IdentityHashMap, the length of the table lies above the key.
        if (Type.getArgumentCount(call.desc) == 2) {
            code.insert(new InsnNode(SWAP));
            code.add(new InsnNode(SWAP));
        }
        return code;
    }
}
