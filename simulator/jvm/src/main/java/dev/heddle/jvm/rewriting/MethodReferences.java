package dev.heddle.jvm.rewriting;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The transformation that turns method references such as {@code System::nanoTime} into lambdas, so that there is a
 * call to intercept.
 */
final class MethodReferences implements Opcodes {
    /** The position of the method among the arguments of the JDK's {@code LambdaMetafactory}. */
    private static final int IMPLEMENTATION = 1;
    private static final Map<Integer, Integer> OPCODE_BY_TAG =
            Map.of(H_INVOKESTATIC, INVOKESTATIC, H_INVOKEVIRTUAL, INVOKEVIRTUAL, H_INVOKEINTERFACE, INVOKEINTERFACE,
                    H_NEWINVOKESPECIAL, INVOKESPECIAL);

    private MethodReferences() {}

    /**
     * Replaces the intercepted method references of a class with lambdas.
     *
     * @param isIntercepted receives the method and whether the reference may be serializable
     */
    static void expand(ClassNode type, BiPredicate<Handle, Boolean> isIntercepted) {
        for (MethodNode method : List.copyOf(type.methods)) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode site
                        && site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                        && site.bsmArgs[IMPLEMENTATION] instanceof Handle target
                        && OPCODE_BY_TAG.containsKey(target.getTag())
                        && isIntercepted.test(target, site.bsm.getName().equals("altMetafactory"))) {
                    site.bsmArgs[IMPLEMENTATION] = addLambda(type, method, target, site);
                }
            }
        }
    }

    private static Handle addLambda(ClassNode type, MethodNode caller, Handle target, InvokeDynamicInsnNode site) {
        // The lambda must declare the exact types of the values that the reference is bound to.
        Type[] captured = Type.getArgumentTypes(site.desc);
        boolean constructs = target.getTag() == H_NEWINVOKESPECIAL;
        List<Type> values =
                Code.values(target.getOwner(), target.getDesc(), constructs || target.getTag() == H_INVOKESTATIC);
        for (int i = 0; i < captured.length; i++) {
            values.set(i, captured[i]);
        }
        Type result = constructs ? Type.getObjectType(target.getOwner()) : Type.getReturnType(target.getDesc());
        // Named like a compiler-generated lambda, because the name appears in messages.
        String name = "lambda$" + caller.name.replaceAll("^lambda\\$|[<>]", "") + "$ref" + type.methods.size();
        MethodNode lambda = new MethodNode(ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, name,
                Type.getMethodDescriptor(result, values.toArray(Type[]::new)), null, null);
        lambda.maxLocals = values.stream().mapToInt(Type::getSize).sum();
        Stream.<AbstractInsnNode>iterate(site, Objects::nonNull, AbstractInsnNode::getPrevious)
                .filter(LineNumberNode.class::isInstance).findFirst().ifPresent(line -> {
                    LabelNode start = new LabelNode();
                    lambda.instructions.add(Code.of(start, new LineNumberNode(((LineNumberNode) line).line, start)));
                });
        if (constructs) {
            lambda.instructions.add(Code.of(new TypeInsnNode(NEW, target.getOwner()), new InsnNode(DUP)));
        }
        lambda.instructions.add(Code.load(values, 0));
        lambda.instructions.add(new MethodInsnNode(OPCODE_BY_TAG.get(target.getTag()), target.getOwner(),
                target.getName(), target.getDesc(), target.isInterface()));
        lambda.instructions.add(new InsnNode(result.getOpcode(IRETURN)));
        type.methods.add(lambda);
        return new Handle(H_INVOKESTATIC, type.name, lambda.name, lambda.desc, (type.access & ACC_INTERFACE) != 0);
    }
}
