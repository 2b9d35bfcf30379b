package dev.heddle.jvm.rewriting;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.SerialVersionUIDAdder;

/** The default {@code serialVersionUID} of a class file (Java Object Serialization Specification, section 4.6). */
public final class SerialVersion {

    private SerialVersion() {}

    public static long of(byte[] classFile) {
        var calculator = new SerialVersionUIDAdder(Opcodes.ASM9, null) {
            long version;

            @Override
            protected void addSVUID(long computed) {
                version = computed;
            }
        };
        new ClassReader(classFile).accept(calculator, ClassReader.SKIP_CODE);
        return calculator.version;
    }
}
