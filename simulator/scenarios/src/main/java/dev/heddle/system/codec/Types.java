package dev.heddle.system.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.stream.Stream;

/** Utilities for reading the declared types of fields. */
final class Types {
    private Types() {}

    /** Returns the class of a declared type; for a primitive type, its wrapper class. */
    static Class<?> boxed(Type type) {
        if (type instanceof Class<?> plain) {
            return plain.isPrimitive() ? MethodType.methodType(plain).wrap().returnType() : plain;
        } else if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        } else if (type instanceof GenericArrayType array) {
            return boxed(array.getGenericComponentType()).arrayType();
        }
        return boxed(type instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0]
                : ((TypeVariable<?>) type).getBounds()[0]);
    }

    /** Returns the declared element type of a collection or, for index 1, the value type of a map. */
    static Type element(Type type, int index) {
        if (type instanceof ParameterizedType generic && index < generic.getActualTypeArguments().length) {
            return generic.getActualTypeArguments()[index];
        } else if (type instanceof GenericArrayType array) {
            return array.getGenericComponentType();
        }
        return type instanceof Class<?> plain && plain.isArray() ? plain.getComponentType() : Object.class;
    }

    /** Returns true if a class is the declared class, or one of its explicitly permitted subclasses. */
    static boolean permits(Class<?> declared, Class<?> type) {
        if (declared == type) {
            return true;
        }
        return declared.isSealed()
                && Stream.of(declared.getPermittedSubclasses()).anyMatch(permitted -> permits(permitted, type));
    }
}
