package dev.heddle.jvm.rewriting;

import dev.heddle.harness.library.SpecialCase;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The rewriter of the classes under test. It changes each class as far as its {@link Scope} requires. Thread-safe. */
public final class ClassRewriter implements Opcodes {
    /** The number of instructions within which the handler of a {@code synchronized} block releases its lock. */
    private static final int RELEASE_DISTANCE = 4;

    private final Handlers handlers;
    private final Classes classes;
    private final CallSites callSites;
    private final EnumConstants enums;
    private final StaticFields statics;
    private final PollingPoints polls;

    /** The amount of code that is added to a method. It is reduced until the method fits the limits of the JVM. */
    private enum Detail {
        FULL, WITHOUT_POINTS;

        Detail less(RuntimeException tooLarge) {
            if (this == WITHOUT_POINTS) {
                throw new IllegalArgumentException(tooLarge.getMessage(), tooLarge);
            }
            return WITHOUT_POINTS;
        }
    }

    public ClassRewriter(Handlers handlers, Classes classes) {
        this.handlers = handlers;
        this.classes = classes;
        callSites = new CallSites(handlers, classes, Code::call);
        enums = new EnumConstants(handlers, classes);
        statics = new StaticFields(handlers, classes, enums);
        polls = new PollingPoints(handlers, classes);
    }

    /**
     * Returns the rewritten bytes of a class.
     *
     * @throws IllegalArgumentException if the bytes are not those of a class, or the class would become too large
     */
    public byte[] rewrite(byte[] bytes) {
        Map<String, Detail> reduced = new HashMap<>();
        Detail others = Detail.FULL;
        while (true) {
            try {
                return rewrite(bytes, reduced, others);
            } catch (MethodTooLargeException e) {
                String method = e.getMethodName().replace(StaticFields.INITIALIZE, "<clinit>") + e.getDescriptor();
                reduced.put(method, reduced.getOrDefault(method, others).less(e));
            } catch (ClassTooLargeException e) {
                others = others.less(e);
            } catch (IndexOutOfBoundsException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
    }

    /** Returns the rewritten bytes of a class that a library has generated, such as a proxy of Spring. */
    public byte[] rewriteGenerated(byte[] bytes) {
        String name = Code.read(bytes, ClassReader.SKIP_CODE).name;
        Scope scope = SpecialCase.STATICS_OF_ALL_PROCESSES.appliesTo(name) ? Scope.RUNTIME : Scope.LIBRARY;
        return new ClassRewriter(handlers, classes.with(name, bytes, scope)).rewrite(bytes);
    }

    /** Lets a class of an application's own loader see the static fields of its process. */
    void rewriteOfChildLoader(ClassNode type) {
        if ((type.version & 0xFFFF) >= V1_7) {
            type.methods.forEach(method -> statics.linkAccesses(type, method));
        }
    }

    /**
     * Makes one attempt to rewrite a class.
     *
     * @param reduced the detail of the methods that were too large, by their names and descriptors
     */
    private byte[] rewrite(byte[] bytes, Map<String, Detail> reduced, Detail others) {
        ClassNode type = Code.read(bytes, ClassReader.EXPAND_FRAMES);
        if ((type.version & 0xFFFF) < V1_5) {
            // Older classes cannot have classes as constants.
            type.version = V1_5;
        }
        Scope scope = classes.scope(type.name);
        // Deserialization finds a lambda by the name of its method, so that name must not change.
        MethodReferences.expand(type, (target, serializable) -> callSites.intercepts(target)
                || scope == Scope.APPLICATION && !serializable && PreemptionPoints.isAccess(target));
        boolean perProcess = statics.arePerProcess(type);
        if (perProcess) {
            StaticFields.allowAccessors(type);
        }
        if (enums.belongsToProcess(type.name)) {
            enums.rewrite(type);
        }
        MethodNode initializer = StaticFields.initializer(type);
        Set<MethodNode> callbacks = scope == Scope.APPLICATION ? Callbacks.of(type, classes) : Set.of();
        for (MethodNode method : type.methods) {
            if (method.instructions.size() > 0) {
                rewrite(type, method, method == initializer ? Scope.RUNTIME : scope,
                        reduced.getOrDefault(method.name + method.desc, others), callbacks.contains(method));
            }
        }
        if (perProcess) {
            statics.rewrite(type);
        } else if (initializer != null) {
            InsnList failed = call(Handlers.Fixed.FAIL_INITIALIZER);
            failed.insert(new LdcInsnNode(Type.getObjectType(type.name)));
            Code.surround(type, initializer, call(Handlers.Fixed.BEGIN_INITIALIZER),
                    () -> call(Handlers.Fixed.END_INITIALIZER), failed);
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private void rewrite(ClassNode type, MethodNode method, Scope scope, Detail detail, boolean callback) {
        boolean applicationOrLibrary = scope.compareTo(Scope.LIBRARY) >= 0;
        if (applicationOrLibrary) {
            skipHandlersAfterCrash(method);
            useLocksOfProcess(method);
            skipFinalizer(type, method);
        }
        if ((method.access & ACC_SYNCHRONIZED) != 0) {
            synchronizeByBlock(type, method, applicationOrLibrary);
        }
        if (classes.scope(type.name) == Scope.APPLICATION && detail == Detail.FULL) {
            new PreemptionPoints(handlers, classes, type, method).mark(callback);
        }
        if (applicationOrLibrary && detail == Detail.FULL) {
            polls.mark(method);
        }
        statics.divertAccesses(type, method);
        callSites.rewrite(type, method);
    }

    /** Turns a synchronized method into a block, because no code can run before the JVM takes a method's lock. */
    private void synchronizeByBlock(ClassNode type, MethodNode method, boolean lockOfProcess) {
        method.access &= ~ACC_SYNCHRONIZED;
        boolean isStatic = Code.isStatic(method.access);
        IntFunction<InsnList> onLock = opcode -> {
            InsnList code =
                    Code.of(isStatic ? new LdcInsnNode(Type.getObjectType(type.name)) : new VarInsnNode(ALOAD, 0));
            if (lockOfProcess && (isStatic || (type.access & ACC_ENUM) != 0)) {
                code.add(call(Handlers.Fixed.LOCK_OF));
            }
            code.add(new InsnNode(opcode));
            return code;
        };
        InsnList enter = onLock.apply(MONITORENTER);
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LineNumberNode first) {
                LabelNode start = new LabelNode();
                enter.insert(Code.of(start, new LineNumberNode(first.line, start)));
                break;
            }
        }
        Code.surround(type, method, enter, () -> onLock.apply(MONITOREXIT), onLock.apply(MONITOREXIT));
    }

    /**
     * Replaces the lock of each block by that of the process, before the compiler's code stores the lock for the end
     * of the block.
     */
    private void useLocksOfProcess(MethodNode method) {
        for (AbstractInsnNode enter : method.instructions.toArray()) {
            if (enter.getOpcode() == MONITORENTER && enter.getPrevious() instanceof VarInsnNode store
                    && store.getOpcode() == ASTORE && store.getPrevious().getOpcode() == DUP
                    && Code.isOnlyAnObject(store)) {
                method.instructions.insertBefore(store.getPrevious(), call(Handlers.Fixed.LOCK_OF));
            }
        }
    }

    /** Makes a finalizer return if the real collector calls it, because it would run outside of any process. */
    private void skipFinalizer(ClassNode type, MethodNode method) {
        if (method.name.equals("finalize") && method.desc.equals("()V") && !Code.isStatic(method.access)) {
            LabelNode body = new LabelNode();
            InsnList code = call(Handlers.Fixed.IS_SIMULATED);
            code.add(Code.of(new JumpInsnNode(IFNE, body), new InsnNode(RETURN), body));
            if (Code.hasFrames(type)) {
                code.add(Code.of(new FrameNode(F_NEW, 1, new Object[] {type.name}, 0, new Object[0]),
                        new InsnNode(NOP)));
            }
            method.instructions.insert(code);
        }
    }

    /** Lets {@code catch} and {@code finally} blocks pass on the error that ends the code of a crashed node. */
    private void skipHandlersAfterCrash(MethodNode method) {
        Set<LabelNode> catching = new LinkedHashSet<>();
        for (TryCatchBlockNode block : List.copyOf(method.tryCatchBlocks)) {
            if (!catchesErrors(block) || releasesLock(block.handler)) {
                continue;
            }
            // javac lets a handler cover its own first instruction, where the error would be caught again.
            int handler = method.instructions.indexOf(block.handler);
            int start = method.instructions.indexOf(block.start);
            if (start <= handler && handler < method.instructions.indexOf(block.end)) {
                block.end = block.handler;
                if (Code.instructionAt(block.start) == Code.instructionAt(block.handler)) {
                    method.tryCatchBlocks.remove(block);
                }
            }
            catching.add(block.handler);
        }
        for (LabelNode handler : catching) {
            method.instructions.insertBefore(Code.instructionAt(handler),
                    Code.of(new InsnNode(DUP), Code.call(handlers.get(Handlers.Fixed.CAUGHT))));
        }
    }

    private static boolean catchesErrors(TryCatchBlockNode block) {
        return block.type == null || block.type.matches("java/lang/(Throwable|Error|VirtualMachineError)");
    }

    private static boolean releasesLock(LabelNode handler) {
        AbstractInsnNode next = Code.instructionAt(handler);
        for (int i = 0; i < RELEASE_DISTANCE && next != null && next.getOpcode() != MONITOREXIT; i++) {
            next = Code.instructionAt(next.getNext());
        }
        return next != null && next.getOpcode() == MONITOREXIT;
    }

    private InsnList call(Handlers.Fixed handler) {
        return Code.of(Code.call(handlers.get(handler)));
    }
}
