package dev.heddle.jvm.lines;

import dev.heddle.harness.world.log.StepNotes;
import java.lang.invoke.MethodHandles;
import org.jacoco.core.internal.flow.ClassProbesAdapter;
import org.jacoco.core.internal.instr.ClassInstrumenter;
import org.jacoco.core.internal.instr.IProbeArrayStrategy;
import org.jacoco.core.internal.instr.InstrSupport;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The flags that record which branches of a loader's classes have run. All processes and workers share them.
 *
 * <p>JaCoCo chooses the probe locations, so that its tools can read the result. Its own runtime is not used, because it
 * adds members to classes, and writes a flag on each pass, which makes the cores contend for the cache line.
 */
public final class BranchProbes implements Opcodes {

    /** The method size above which a class gets no probes, to leave room for the simulation's own instrumentation. */
    private static final int MAX_INSTRUCTIONS = 10_000;
    private static final String SELF = Type.getInternalName(BranchProbes.class);
    private static final String FLAGS = "(Ljava/lang/Class;I)[Z";
    private static final ClassValue<boolean[][]> OF_CLASS = new ClassValue<>() {
        @Override
        protected boolean[][] computeValue(Class<?> type) {
            return new boolean[1][];
        }
    };

    private BranchProbes() {}

    /** Returns the flags of a class, or null if none of its methods has run. */
    public static boolean[] of(Class<?> type) {
        return OF_CLASS.get(type)[0];
    }

    /**
     * Returns the flags of a class. Called at the beginning of each method in classes compiled for versions before Java
     * 11.
     */
    public static boolean[] flags(Class<?> type, int count) {
        boolean[][] holder = OF_CLASS.get(type);
        if (holder[0] == null) {
            synchronized (holder) {
                if (holder[0] == null) {
                    holder[0] = new boolean[count];
                }
            }
        }
        return holder[0];
    }

    /** Returns the flags of a newer class as a dynamic constant. */
    public static Object constant(MethodHandles.Lookup caller, String name, Class<?> type, int count) {
        return flags(caller.lookupClass(), count);
    }

    /** Called at each probe. Must stay small enough for the quick compiler to inline. */
    public static void reach(boolean[] flags, int probe) {
        if (!flags[probe] || StepNotes.takers != 0) {
            record(flags, probe);
        }
    }

    private static void record(boolean[] flags, int probe) {
        flags[probe] = true;
        StepNotes.branch(flags, probe);
    }

    /** Returns a class with probes, or the original if it is compiler-generated or cannot be instrumented. */
    public static byte[] addTo(byte[] original) {
        try {
            ClassReader reader = InstrSupport.classReaderFor(original);
            if ((reader.getAccess() & ACC_SYNTHETIC) != 0) {
                return original;
            }
            int version = InstrSupport.getMajorVersion(reader);
            // JaCoCo and the tree API both keep their data in labels, so the class has to be written out and parsed
            // again.
            ClassWriter probed = new ClassWriter(0);
            Lookups lookups = new Lookups();
            ClassInstrumenter instrumenter = new ClassInstrumenter(lookups, probed);
            reader.accept(
                    new ClassProbesAdapter(instrumenter, InstrSupport.needsFrames(version)), ClassReader.EXPAND_FRAMES);
            ClassNode type = new ClassNode();
            InstrSupport.classReaderFor(probed.toByteArray()).accept(type, 0);
            type.methods.forEach(method -> link(method, lookup(type.name, version, lookups.count)));
            if (type.methods.stream().anyMatch(method -> method.instructions.size() > MAX_INSTRUCTIONS)) {
                return original;
            }
            ClassWriter writer = new ClassWriter(0);
            type.accept(writer);
            return writer.toByteArray();
        } catch (RuntimeException | AssertionError unfit) {
            // The class is too large or too old, or already has probes. The rewriter reports invalid classes.
            return original;
        }
    }

    /**
     * The JaCoCo strategy that loads the probe array on method entry. The array lookup is added once its size is known.
     */
    private static final class Lookups implements IProbeArrayStrategy {

        int count;

        @Override
        public int storeInstance(MethodVisitor code, boolean initializer, int variable) {
            code.visitVarInsn(ASTORE, variable);
            return 2;
        }

        @Override
        public void addMembers(ClassVisitor type, int probes) {
            count = probes;
        }
    }

    private static InsnList lookup(String name, int version, int count) {
        InsnList code = new InsnList();
        if (version >= V11) {
            Handle bootstrap = new Handle(H_INVOKESTATIC, SELF, "constant",
                    "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/Class;I)Ljava/lang/Object;",
                    false);
            code.add(new LdcInsnNode(new ConstantDynamic("flags", "Ljava/lang/Object;", bootstrap, count)));
            code.add(new TypeInsnNode(CHECKCAST, "[Z"));
        } else {
            code.add(new LdcInsnNode(Type.getObjectType(name)));
            code.add(new LdcInsnNode(count));
            code.add(new MethodInsnNode(INVOKESTATIC, SELF, "flags", FLAGS));
        }
        return code;
    }

    /** Adds the lookup, and turns each {@code flags[probe] = true} into a call to {@link #reach}. */
    private static void link(MethodNode method, InsnList lookup) {
        AbstractInsnNode[] code = method.instructions.toArray();
        int variable = -1;
        for (int i = 0; i < code.length; i++) {
            if (code[i] instanceof VarInsnNode store && variable < 0) {
                variable = store.var;
                method.instructions.insertBefore(store, lookup);
            } else if (code[i] instanceof VarInsnNode load && load.var == variable) {
                method.instructions.remove(code[i + 2]);
                method.instructions.set(code[i + 3], new MethodInsnNode(INVOKESTATIC, SELF, "reach", "([ZI)V"));
            }
        }
    }
}
