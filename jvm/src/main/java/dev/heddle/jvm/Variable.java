package dev.heddle.jvm;

import dev.heddle.jvm.rewriting.Memory;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A variable of a process that is not an assignable static field: a field of an enum's constant, or a field of an
 * interface. {@link ClassStatics} saves and loads it together with the static fields.
 */
sealed interface Variable {
    Object get();

    void set(Object value);

    /** Returns the variables of an interface, or of the constants of an enum. */
    static List<Variable> of(Class<?> type, List<Object> constants) {
        List<Variable> variables = new ArrayList<>();
        for (Field field : type.isInterface() ? type.getDeclaredFields() : new Field[0]) {
            variables.add(new OfInterface(field));
        }
        for (Object constant : constants) {
            Stream.of(type, constant.getClass()).distinct().flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .forEach(field -> variables.add(new OfConstant(constant, field)));
        }
        return variables;
    }

    record OfConstant(Object constant, Field field) implements Variable {
        public OfConstant {
            field.setAccessible(true);
        }

        @Override
        public Object get() {
            try {
                return field.get(constant);
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void set(Object value) {
            try {
                field.set(constant, value);
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** A field of an interface is always final, so rewritten code reads this object instead. */
    final class OfInterface implements Variable {
        final Field field;
        private Object value;

        OfInterface(Field field) {
            this.field = field;
            value = Array.get(Array.newInstance(field.getType(), 1), 0);
        }

        @Override
        public Object get() {
            return value;
        }

        /** Also sets the real field, for reflection. A constant of the compiler is never set, and keeps its value. */
        @Override
        public void set(Object other) {
            if (other == value || field.getType().isPrimitive() && other.equals(value)) {
                return;
            }
            value = other;
            Object base = Memory.UNSAFE.staticFieldBase(field);
            long offset = Memory.UNSAFE.staticFieldOffset(field);
            switch (field.getType().getName()) {
                case "boolean" -> Memory.UNSAFE.putBoolean(base, offset, (boolean) other);
                case "byte" -> Memory.UNSAFE.putByte(base, offset, (byte) other);
                case "short" -> Memory.UNSAFE.putShort(base, offset, (short) other);
                case "char" -> Memory.UNSAFE.putShort(base, offset, (short) (char) other);
                case "int" -> Memory.UNSAFE.putInt(base, offset, (int) other);
                case "float" -> Memory.UNSAFE.putInt(base, offset, Float.floatToRawIntBits((float) other));
                case "long" -> Memory.UNSAFE.putLong(base, offset, (long) other);
                case "double" -> Memory.UNSAFE.putLong(base, offset, Double.doubleToRawLongBits((double) other));
                default -> Memory.UNSAFE.putReference(base, offset, other);
            }
        }
    }
}
