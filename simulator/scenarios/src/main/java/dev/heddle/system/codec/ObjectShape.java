package dev.heddle.system.codec;

import dev.heddle.harness.support.text.ClassFields;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.system.reflection.Scala;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The fields that make up an instance of a class, and a way to create an object from their values. */
final class ObjectShape {
    private static final ClassValue<ObjectShape> SHAPES = new ClassValue<>() {
        @Override
        protected ObjectShape computeValue(Class<?> type) {
            try {
                return new ObjectShape(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    };

    final Class<?> type;
    final List<String> names;
    final List<Type> types;
    private final List<Field> fields;
    /** The constructor whose parameters are the fields; null for a plain class. */
    private final MethodHandle primary;
    /** Creates an object of a plain class without calling its constructors; null for other classes. */
    private final Constructor<?> empty;

    private ObjectShape(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        // A lazy value is not needed to build an object, and would make equal objects differ.
        List<Field> all = ClassFields.of(type).stream().filter(field -> !ClassFields.isLazy(field)).toList();
        List<Field> declared = all.stream().filter(field -> field.getDeclaringClass() == type).toList();
        Constructor<?> constructor =
                type.isRecord() || Scala.isA(type, Values.PRODUCT) ? primaryConstructor(type, declared) : null;
        primary = constructor == null ? null : handle(constructor);
        empty = constructor == null ? emptyConstructor(type) : null;
        fields = constructor == null ? all : declared.subList(0, constructor.getParameterCount());
        names = fields.stream().map(Field::getName).toList();
        types = fields.stream().map(ClassFields::declaredType).toList();
        if (!isRebuildable(type) || !fields.stream().allMatch(ObjectShape::canRead)) {
            throw new IllegalArgumentException((type.isHidden() ? "a lambda" : type.getName().replaceFirst(".*\\.", ""))
                    + " cannot be reconstructed from its fields; use a record, a case class or a static class");
        }
    }

    private static boolean isRebuildable(Class<?> type) {
        if (type.isHidden() || type.isAnonymousClass() || Modifier.isAbstract(type.getModifiers())) {
            return false;
        }
        if (type.getModule().isNamed()) {
            return false;
        }
        boolean hasEnclosingInstance = Stream.of(type.getDeclaredFields())
                .anyMatch(field -> field.isSynthetic() && field.getName().matches("this\\$.*|\\$outer"));
        return !hasEnclosingInstance;
    }

    /** @throws IllegalArgumentException if objects of the class cannot be created from the values of their fields */
    static ObjectShape of(Class<?> type) {
        // Scala specializes tuples for primitive values by subclassing them.
        return SHAPES.get(type.getName().endsWith("$sp") ? type.getSuperclass() : type);
    }

    boolean isCaseClass() {
        return primary != null && !type.isRecord();
    }

    Object value(Object object, int field) {
        return object.getClass() == type
                ? ClassFields.value(fields.get(field), object)
                : Scala.call(object, "productElement", int.class, field);
    }

    /** @throws IllegalArgumentException if the constructor throws an exception */
    Object make(Object[] values) {
        try {
            if (primary != null) {
                return primary.invokeExact(values);
            }
            Object object = empty.newInstance();
            for (int i = 0; i < values.length; i++) {
                fields.get(i).set(object, values[i]);
            }
            return object;
        } catch (Throwable e) {
            StableText.passOn(e);
            throw new IllegalArgumentException(ClassNames.simpleName(type) + " rejected its arguments: "
                    + (e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage()), e);
        }
    }

    private static boolean hasMethod(Class<?> type, String name, Class<?>... parameters) {
        return Stream.of(type.getDeclaredMethods()).anyMatch(
                method -> method.getName().equals(name) && Arrays.equals(method.getParameterTypes(), parameters));
    }

    /** Returns the constructor whose parameters match the leading fields, or null. Later fields are derived. */
    private static Constructor<?> primaryConstructor(Class<?> type, List<Field> fields) {
        Class<?>[] types = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
        return Stream.of(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() <= types.length && Arrays.equals(
                        each.getParameterTypes(), Arrays.copyOf(types, each.getParameterCount())))
                .max(Comparator.<Constructor<?>, Boolean>comparing(
                        each -> hasMethod(type, "copy", each.getParameterTypes()))
                        .thenComparingInt(Constructor::getParameterCount))
                .orElse(null);
    }

    /**
     * Returns a handle that calls a constructor with an array of arguments. {@code Constructor.newInstance} rejects
     * Scala 3 enums.
     */
    private static MethodHandle handle(Constructor<?> constructor) throws ReflectiveOperationException {
        constructor.setAccessible(true);
        return MethodHandles.lookup().unreflectConstructor(constructor)
                .asSpreader(Object[].class, constructor.getParameterCount())
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    /** Returns a constructor that skips the class's own constructors, as Java serialization does. */
    private static Constructor<?> emptyConstructor(Class<?> type) throws ReflectiveOperationException {
        // Uses reflection, because the compiler warns about classes in the jdk.unsupported module.
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
    }

    /** Returns true if a field may be read. JDK fields are never read, because they differ between versions. */
    private static boolean canRead(Field field) {
        return !field.getDeclaringClass().getModule().isNamed() && field.trySetAccessible();
    }
}
