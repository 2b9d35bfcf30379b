package dev.heddle.system.codec;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.system.reflection.Scala;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** A writer for a single command. Omits class names that follow from the declared type. */
final class CommandWriter {
    private static final List<Class<?>> ORDERED = List.of(SortedSet.class, LinkedHashSet.class, EnumSet.class,
            SortedMap.class, LinkedHashMap.class, EnumMap.class);

    private final ClassNames names;
    private final Addresses addresses;
    private final Map<Class<?>, Object> written = new HashMap<>();

    CommandWriter(ClassNames names, Addresses addresses) {
        this.names = names;
        this.addresses = addresses;
    }

    /** Returns the address of this type in the written command, or null. */
    Object address(Class<?> type) {
        return written.get(type);
    }

    /** @throws IllegalArgumentException if part of the value cannot be written as text */
    String write(Object value, Type declared) {
        if (value == null) {
            return "null";
        } else if (value instanceof String text) {
            return Expression.quote(text);
        }
        Class<?> type = value.getClass();
        Class<?> declaredClass = Types.boxed(declared);
        Class<?> address = addresses.typeOf(value);
        if (Values.hasFactory(type)) {
            String literal = type == declaredClass ? word(value) : Values.literal(value);
            return literal == null ? names.of(type) + "[" + word(value) + "]" : literal;
        } else if (address != null) {
            written.put(address, value);
            return addresses.typeFor(declaredClass) == address ? "client" : address.getName() + "[client]";
        } else if (value instanceof Enum<?> constant) {
            Class<?> owner = constant.getDeclaringClass();
            return (owner == declaredClass ? "" : names.of(owner) + ".") + constant.name();
        } else if (type.getName().contains("$$anon$") && Scala.isA(type, Values.PRODUCT)) {
            // A Scala 3 enum constant.
            return names.of(type.getSuperclass()) + "." + Scala.call(value, "productPrefix");
        } else if (value instanceof Optional<?> optional) {
            return optional.map(content -> "Optional[" + write(content, Types.element(declared, 0)) + "]")
                    .orElse("Optional.empty");
        }
        List<Object> elements = Values.elements(value);
        return elements == null ? object(value) : collection(value, elements, declared);
    }

    private static String word(Object value) {
        String text = value.toString();
        boolean plain = Expression.wordEnd(text, 0) == text.length() && Escapes.escape(text).equals(text);
        return plain ? text : Expression.quote(text);
    }

    private String collection(Object value, List<Object> elements, Type declared) {
        Class<?> named = Values.named(value, Types.boxed(declared));
        String name = named == null ? "" : names.of(named);
        List<String> texts = new ArrayList<>();
        for (Object element : elements) {
            texts.add(element(element, value, declared));
        }
        if (isUnordered(value)) {
            Collections.sort(texts);
        }
        String contents = String.join(", ", texts);
        if (isFromScala(value)) {
            return name + "(" + contents + ")";
        }
        return isMap(value) ? name + "{" + contents + "}" : name + "[" + contents + "]";
    }

    private String element(Object element, Object collection, Type declared) {
        if (isMap(collection) && element instanceof Map.Entry<?, ?> entry) {
            String separator = isFromScala(collection) ? " -> " : "=";
            return write(entry.getKey(), Types.element(declared, 0)) + separator
                    + write(entry.getValue(), Types.element(declared, 1));
        }
        return write(element, Types.element(declared, 0));
    }

    /** Returns true if the order of the elements may differ between JVMs. */
    private static boolean isUnordered(Object collection) {
        if (!isMap(collection) && !isSet(collection)) {
            return false;
        }
        return isFromScala(collection) || ORDERED.stream().noneMatch(type -> type.isInstance(collection));
    }

    private static boolean isFromScala(Object collection) {
        return Scala.isA(collection.getClass(), Values.ITERABLE);
    }

    private static boolean isMap(Object collection) {
        return collection instanceof Map || Scala.isA(collection.getClass(), Values.MAP);
    }

    private static boolean isSet(Object collection) {
        return collection instanceof Set || Scala.isA(collection.getClass(), Values.SET);
    }

    private String object(Object value) {
        if (ClassNames.singleton(value.getClass()) == value) {
            return names.of(value.getClass());
        }
        String constant = ClassNames.nameOfConstant(value);
        if (constant != null) {
            return names.of(value.getClass()) + "." + constant;
        }
        ObjectShape shape = ObjectShape.of(value.getClass());
        String name = names.of(shape.type);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < shape.names.size(); i++) {
            try {
                String text = write(shape.value(value, i), shape.types.get(i));
                // A secret is masked only if it is written with its field name.
                boolean bare = shape.isCaseClass() && !Secrets.isSecret(shape.names.get(i), text);
                texts.add(bare ? text : shape.names.get(i) + "=" + text);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + "." + shape.names.get(i) + ": " + e.getMessage(), e);
            }
        }
        if (shape.isCaseClass()) {
            return name + "(" + String.join(",", texts) + ")";
        }
        if (shape.type.isRecord()) {
            return name + "[" + String.join(", ", texts) + "]";
        }
        return texts.isEmpty() ? name : name + "{" + String.join(", ", texts) + "}";
    }
}
