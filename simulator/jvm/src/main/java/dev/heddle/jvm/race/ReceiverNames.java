package dev.heddle.jvm.race;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.jvm.lines.Literals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodNode;

/** The names of the variables on which the application calls methods. They are read from the caller's class file. */
final class ReceiverNames {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** The keys are class names, because asking for an identity hash would change the execution. */
    private final Map<String, Parsed> classes = new HashMap<>();
    /** The fields of the class at each location. The next step may run another version of the application. */
    private final Map<String, Map<String, String>> callers = new HashMap<>();

    private record Parsed(Class<?> type, Map<String, String> fields) {}

    void beginStep() {
        callers.clear();
    }

    /**
     * Returns the variable that holds the receiver of the calling thread's next call, or an empty string if in doubt.
     *
     * @param callee the name of the method, or of its class
     */
    String find(String location, String callee) {
        return callers.computeIfAbsent(location, any -> WALKER
                .walk(frames -> frames.filter(frame -> ApplicationCode.contains(frame.getClassName())).findFirst())
                .filter(frame -> location.equals(frame.getFileName() + ":" + frame.getLineNumber()))
                .map(frame -> fieldsOf(frame.getDeclaringClass())).orElse(Map.of()))
                .getOrDefault(location.substring(location.lastIndexOf(':') + 1) + " " + callee, "");
    }

    private Map<String, String> fieldsOf(Class<?> type) {
        return classes.compute(type.getName(),
                (name, known) -> known != null && known.type == type ? known : new Parsed(type, read(type))).fields;
    }

    /** Returns the receivers of a class's calls, by line and callee. */
    private static Map<String, String> read(Class<?> type) {
        Map<String, String> fields = new HashMap<>();
        ClassNode parsed = Literals.parse(type);
        parsed.methods.forEach(method -> method.accept(new Operands(parsed, method, fields)));
        return fields;
    }

    /** Tracks the variables on top of the operand stack, and forgets them at any complex instruction. */
    private static final class Operands extends MethodVisitor {
        private final ClassNode type;
        private final List<LocalVariableNode> locals;
        /** The names of the local variables in scope, by slot. */
        private final Map<Integer, String> slots = new HashMap<>();
        private final Map<String, String> fields;
        private final Deque<String> stack = new ArrayDeque<>();
        private int line;

        Operands(ClassNode type, MethodNode method, Map<String, String> fields) {
            super(Opcodes.ASM9);
            this.type = type;
            locals = Objects.requireNonNullElse(method.localVariables, List.of());
            this.fields = fields;
        }

        @Override
        public void visitLabel(Label label) {
            locals.stream().filter(local -> local.end.getLabel() == label).forEach(local -> slots.remove(local.index));
            locals.stream().filter(local -> local.start.getLabel() == label && local.end != local.start)
                    .forEach(local -> slots.put(local.index, local.name));
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
        }

        @Override
        public void visitFrame(int type, int localCount, Object[] locals, int operandCount, Object[] operands) {
            stack.clear();
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            stack.clear();
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            stack.clear();
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
                stack.poll();
            } else if (opcode < Opcodes.I2L || opcode > Opcodes.I2S) {
                pushOrForget((opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.DCONST_1) || opcode == Opcodes.DUP);
            }
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            pushOrForget(opcode != Opcodes.NEWARRAY);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            if (opcode == Opcodes.ALOAD) {
                stack.push(sourceName(slots.getOrDefault(variable, "")));
            } else {
                pushOrForget(opcode < Opcodes.ALOAD);
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            stack.push("");
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            if (opcode != Opcodes.CHECKCAST) {
                pushOrForget(opcode == Opcodes.NEW);
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETFIELD) {
                stack.poll();
            }
            stack.push(sourceName(name));
            if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                stack.clear();
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            visitMethodInsn(Opcodes.INVOKESTATIC, "", name, descriptor, false);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            for (int i = Type.getArgumentTypes(descriptor).length; i > 0; i--) {
                stack.poll();
            }
            if (opcode != Opcodes.INVOKESTATIC) {
                String receiver = stack.isEmpty() ? "" : stack.pop();
                add(name, receiver);
                add(owner.replace('/', '.'), receiver);
            }
            if (!descriptor.endsWith(")V")) {
                // Scala reads its fields through methods of the same name.
                boolean accessor = owner.equals(type.name) && type.fields.stream()
                        .anyMatch(field -> field.name.equals(name) && descriptor.equals("()" + field.desc));
                stack.push(accessor ? sourceName(name) : "");
            }
        }

        /** Returns a variable's name without the compiler's additions, or an empty string if it has none of its own. */
        private static String sourceName(String name) {
            return name.replaceAll("^val\\$|.*\\$\\$|(?<=\\w{3})\\$\\d+$", "").replaceAll("^this$|.*\\$.*", "");
        }

        private void add(String callee, String receiver) {
            fields.merge(line + " " + callee, receiver, (first, second) -> first.equals(second) ? first : "");
        }

        private void pushOrForget(boolean pushes) {
            if (pushes) {
                stack.push("");
            } else {
                stack.clear();
            }
        }
    }
}
