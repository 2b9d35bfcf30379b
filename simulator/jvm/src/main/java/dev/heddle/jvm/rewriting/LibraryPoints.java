package dev.heddle.jvm.rewriting;

import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The transformation that marks the preemption points of {@link Depth#LIBRARIES}. Plain fields and arrays are not
 * marked, so no data race is ever reported within a library.
 */
final class LibraryPoints implements Opcodes {
    /** The interfaces that a concurrent collection may be accessed through. */
    private static final Set<String> COLLECTIONS =
            Set.of("java/util/Map", "java/util/Set", "java/util/Queue", "java/util/Deque");

    private final Handlers handlers;
    private final Classes classes;

    LibraryPoints(Handlers handlers, Classes classes) {
        this.handlers = handlers;
        this.classes = classes;
    }

    /** Adds preemption points to a method, except in initializers and in tools such as test frameworks. */
    void mark(ClassNode type, MethodNode method) {
        // A class without a source file may be generated, under a name that differs between runs.
        String file = type.sourceFile == null ? "unknown" : type.sourceFile.replace(' ', '_');
        if (method.name.startsWith("<") || isTool(type.name)) {
            return;
        }
        int line = 0;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
            }
            SyncOperation operation = operation(instruction);
            if (operation != null) {
                Handlers.Fixed handler = COLLECTIONS.contains(operation.variable())
                        ? Handlers.Fixed.USE_IN_LIBRARY
                        : Handlers.Fixed.SYNCHRONIZE_INSIDE;
                method.instructions.insertBefore(instruction, operation.report(
                        method, Depth.LIBRARIES.location(file + ":" + line), Code.call(handlers.get(handler))));
            }
        }
    }

    private static boolean isTool(String name) {
        return SpecialCase.INFRASTRUCTURE.appliesTo(name) || !ApplicationCode.contains(name);
    }

    private SyncOperation operation(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode access && classes.isVolatile(access)) {
            Classes.Declared field = classes.field(access);
            return SyncOperation.of(access, field == null ? access.owner : field.type().name);
        } else if (instruction instanceof MethodInsnNode call && call.getOpcode() != INVOKESTATIC) {
            if (COLLECTIONS.contains(call.owner)) {
                return SyncOperation.onReceiver(call);
            }
            // Serializers use handles for plain accesses, and old libraries build their strings in a StringBuffer.
            boolean computes = (SyncOperation.accessesMemory(call.owner) && !SyncOperation.isOrderedAccess(call))
                    || call.owner.equals("java/lang/StringBuffer");
            return computes ? null : SyncOperation.of(call, classes.provider(call));
        }
        return instruction.getOpcode() == MONITORENTER ? SyncOperation.LOCK : null;
    }
}
