package dev.heddle.loading;

import aj.org.objectweb.asm.ClassReader;
import aj.org.objectweb.asm.ClassVisitor;
import aj.org.objectweb.asm.ClassWriter;
import aj.org.objectweb.asm.Handle;
import aj.org.objectweb.asm.MethodVisitor;
import aj.org.objectweb.asm.Opcodes;
import java.util.Map;

/**
 * Replaces references to the JDK's clocks and generators, such as {@code System::nanoTime}, and to methods that end the
 * process or interrupt threads, by references to static methods of {@code dev.heddle.akka.jdk.References}.
 *
 * <p>Such a reference is a method handle that a lambda factory calls, so the class contains no call that could be
 * advised.
 */
final class MethodReferences extends ClassVisitor {

    private static final String REPLACEMENTS = "dev/heddle/akka/jdk/References";
    private static final int METHOD_HANDLE = 15;

    /** The names of the replacements, by owner, name and descriptor of the replaced methods. */
    private static final Map<String, String> REPLACED = Map.ofEntries(
            Map.entry("java/lang/System.nanoTime()J", "nanoTime"),
            Map.entry("java/lang/System.currentTimeMillis()J", "currentTimeMillis"),
            Map.entry("java/lang/Math.random()D", "mathRandom"),
            Map.entry("java/time/Instant.now()Ljava/time/Instant;", "instant"),
            Map.entry("java/time/LocalDate.now()Ljava/time/LocalDate;", "localDate"),
            Map.entry("java/time/LocalTime.now()Ljava/time/LocalTime;", "localTime"),
            Map.entry("java/time/LocalDateTime.now()Ljava/time/LocalDateTime;", "localDateTime"),
            Map.entry("java/time/ZonedDateTime.now()Ljava/time/ZonedDateTime;", "zonedDateTime"),
            Map.entry("java/time/OffsetDateTime.now()Ljava/time/OffsetDateTime;", "offsetDateTime"),
            Map.entry("java/time/Clock.systemUTC()Ljava/time/Clock;", "systemUtc"),
            Map.entry("java/time/Clock.systemDefaultZone()Ljava/time/Clock;", "systemDefaultZone"),
            Map.entry("java/lang/System.exit(I)V", "exit"),
            Map.entry("java/lang/Runtime.exit(I)V", "exitRuntime"),
            Map.entry("java/lang/Runtime.halt(I)V", "halt"),
            Map.entry("java/lang/Thread.interrupt()V", "interrupt"),
            Map.entry("java/util/UUID.randomUUID()Ljava/util/UUID;", "uuid"),
            Map.entry("java/util/Collections.shuffle(Ljava/util/List;)V", "shuffle"),
            Map.entry("java/util/Date.<init>()V", "date"),
            Map.entry("java/util/Random.<init>()V", "random"),
            Map.entry("java/security/SecureRandom.<init>()V", "secureRandom"),
            Map.entry("java/util/SplittableRandom.<init>()V", "splittableRandom"));

    private MethodReferences(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Returns the class with its references replaced, or the unchanged bytes if it has none. */
    static byte[] replacedIn(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        if (!hasReplaced(reader)) {
            return bytes;
        }
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new MethodReferences(writer), 0);
        return writer.toByteArray();
    }

    private static boolean hasReplaced(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int index = 1; index < reader.getItemCount(); index++) {
            int at = reader.getItem(index);
            if (at > 0 && reader.readByte(at - 1) == METHOD_HANDLE) {
                Handle handle = (Handle) reader.readConst(index, buffer);
                if (replacement(handle) != handle) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Object replacement(Object constant) {
        if (!(constant instanceof Handle handle)) {
            return constant;
        }
        String name = REPLACED.get(handle.getOwner() + "." + handle.getName() + handle.getDesc());
        if (name == null) {
            return handle;
        }
        String owner = "L" + handle.getOwner() + ";";
        String descriptor = switch (handle.getTag()) {
            case Opcodes.H_NEWINVOKESPECIAL -> "()" + owner;
            case Opcodes.H_INVOKEVIRTUAL -> "(" + owner + handle.getDesc().substring(1);
            default -> handle.getDesc();
        };
        return new Handle(Opcodes.H_INVOKESTATIC, REPLACEMENTS, name, descriptor, false);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, exceptions)) {
            @Override
            public void visitInvokeDynamicInsn(
                    String name, String descriptor, Handle factory, Object... arguments) {
                for (int i = 0; i < arguments.length; i++) {
                    arguments[i] = replacement(arguments[i]);
                }
                super.visitInvokeDynamicInsn(name, descriptor, factory, arguments);
            }
        };
    }
}
