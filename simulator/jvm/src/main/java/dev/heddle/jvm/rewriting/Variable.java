package dev.heddle.jvm.rewriting;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/**
 * A field for which each process has its own value: a static field, or a field of an enum constant. The value is kept
 * in a <i>cell</i>, which is an array of length 1.
 *
 * @param access the field's flags in the class file
 * @param kind the first letter of the field's descriptor
 * @param constant the constant that owns the field, or null for a static field
 */
public record Variable(Class<?> owner, String name, int access, char kind, Object constant) {
    private static final String PRIMITIVE_KINDS = "ZBSCIFJD";
    private static final List<Class<?>> PRIMITIVES = List.of(
            boolean.class, byte.class, short.class, char.class, int.class, float.class, long.class, double.class);

    /**
     * Returns the variables that a class declares.
     *
     * @param layout see {@link StaticFields#LAYOUT}
     * @param constant the constant whose fields to return, or null to return the static fields
     */
    public static List<Variable> parse(Class<?> owner, String layout, Object constant) {
        return Stream.of(layout.split(";")).filter(entry -> !entry.isEmpty()).map(entry -> entry.split(" ", 3))
                .map(parts -> new Variable(owner, parts[2], Integer.parseInt(parts[0]), parts[1].charAt(0), constant))
                .filter(variable -> Modifier.isStatic(variable.access) == (constant == null)).toList();
    }

    public Object newCell() {
        int primitive = PRIMITIVE_KINDS.indexOf(kind);
        return primitive < 0 ? new Object[1] : Array.newInstance(PRIMITIVES.get(primitive), 1);
    }

    public boolean isFinal() {
        // Scala 2.12 does not declare the field of a singleton object as final.
        return Modifier.isFinal(access) || name.equals("MODULE$");
    }

    /** Returns true for an array that a compiler generates for an enum or a switch, which is never changed. */
    public boolean isTable() {
        return (owner.isEnum() || owner.isSynthetic()) && (access & Opcodes.ACC_SYNTHETIC) != 0 && kind == '[';
    }

    /** Writes a value into the real field, for classes that are not rewritten. */
    public void writeRealField(Object value) {
        Field field;
        try {
            field = owner.getDeclaredField(name);
        } catch (NoSuchFieldException | NoClassDefFoundError optionalDependencyIsMissing) {
            return;
        }
        Object base = constant == null ? Memory.UNSAFE.staticFieldBase(field) : constant;
        long offset = constant == null ? Memory.UNSAFE.staticFieldOffset(field) : Memory.offset(owner, name);
        switch (kind) {
            case 'Z' -> Memory.UNSAFE.putBoolean(base, offset, (boolean) value);
            case 'B' -> Memory.UNSAFE.putByte(base, offset, (byte) value);
            case 'S' -> Memory.UNSAFE.putShort(base, offset, (short) value);
            case 'C' -> Memory.UNSAFE.putShort(base, offset, (short) (char) value);
            case 'I' -> Memory.UNSAFE.putInt(base, offset, (int) value);
            case 'F' -> Memory.UNSAFE.putInt(base, offset, Float.floatToRawIntBits((float) value));
            case 'J' -> Memory.UNSAFE.putLong(base, offset, (long) value);
            case 'D' -> Memory.UNSAFE.putLong(base, offset, Double.doubleToRawLongBits((double) value));
            default -> Memory.UNSAFE.putReference(base, offset, value);
        }
    }
}
