package dev.heddle.system.codec;

import dev.heddle.system.reflection.Scala;
import java.lang.reflect.Type;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A reader that creates objects from their text form. */
final class CommandReader {
    private final ClassNames names;
    private final Addresses addresses;
    private final Function<Class<?>, Object> client;
    private final Consumer<Class<?>> check;

    /** @param check see {@link CommandText#checking} */
    CommandReader(ClassNames names, Addresses addresses, Function<Class<?>, Object> client, Consumer<Class<?>> check) {
        this.check = check;
        this.names = names;
        this.addresses = addresses;
        this.client = client;
    }

    /** @throws IllegalArgumentException if the text does not describe a value of the declared type */
    Object read(Expression text, Type declared) {
        Class<?> type = Types.boxed(declared);
        if (text.isNull()) {
            if (declared instanceof Class<?> plain && plain.isPrimitive()) {
                throw mismatch(text, type);
            }
            return null;
        }
        Object value = tryRead(text, type, declared);
        if (!type.isInstance(value)) {
            throw mismatch(text, type);
        }
        return value;
    }

    /** Returns null, or a value of another class, if the text does not fit the type. */
    private Object tryRead(Expression text, Class<?> type, Type declared) {
        if (text.parts() != null) {
            Class<?> actual = text.word().isEmpty() ? type : named(text, type);
            return compound(text, actual, declared);
        }
        if (Values.hasFactory(type)) {
            return parse(text, type);
        }
        if (text.quoted()) {
            return text.word();
        }
        // Within an object, a string always has quotes.
        return type == String.class ? null : word(text, type);
    }

    private static IllegalArgumentException mismatch(Expression text, Class<?> type) {
        String expected = type == String.class ? "a string in double quotes" : type.getSimpleName();
        return text.error("expected " + expected + ", but found " + text.word());
    }

    /** Returns null if the text is not a value of the class. */
    private static Object parse(Expression text, Class<?> type) {
        try {
            return Values.parse(type, text.word());
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Reads text without quotes or brackets: a literal, a constant, the client, or an object without fields. */
    private Object word(Expression text, Class<?> type) {
        String word = text.word();
        int dot = word.lastIndexOf('.');
        String afterDot = word.substring(dot + 1);
        if (type.isEnum()) {
            return constant(text, checked(text, type, type), afterDot);
        }
        Class<?> owner = dot < 0 ? null : names.find(word.substring(0, dot));
        Object literal = Values.parseLiteral(word);
        if (literal != null) {
            return literal;
        }
        if (owner == Optional.class) {
            return Optional.empty();
        }
        if (owner != null) {
            return constant(text, checked(text, owner, type), afterDot);
        }
        if (word.equals("client")) {
            return client(type);
        }
        Class<?> named = named(text, type);
        Object singleton = ClassNames.singleton(named);
        return singleton == null ? object(text, named, List.of()) : singleton;
    }

    private Object client(Class<?> type) {
        Class<?> address = addresses.typeFor(type);
        return address == null ? null : client.apply(address);
    }

    /** Returns an enum constant. Scala 3 keeps enum constants in the companion object. */
    private static Object constant(Expression text, Class<?> type, String name) {
        Object constant = ClassNames.constant(type, name);
        if (constant == null) {
            Class<?> companion = ClassNames.load(type.getName() + "$", type.getClassLoader());
            constant = companion == null ? null : ClassNames.constant(companion, name);
        }
        if (!type.isInstance(constant)) {
            throw text.error(ClassNames.simpleName(type) + " has no constant '" + name + "'");
        }
        return constant;
    }

    private Class<?> named(Expression text, Class<?> declared) {
        Class<?> type = names.find(text.word());
        if (type == null) {
            throw text.error("unknown class '" + text.word() + "'" + names.hint()
                    + (text.parts() == null ? "; a string needs double quotes" : ""));
        }
        return checked(text, type, declared);
    }

    /** Returns a class named in the text. None of the class's code has run yet, not even its initializer. */
    private Class<?> checked(Expression text, Class<?> type, Class<?> declared) {
        if (names.isValue(type) || addresses.typeFor(type) == type || Types.permits(declared, type)) {
            return type;
        }
        return text.locate(() -> {
            check.accept(type);
            return type;
        });
    }

    private Object compound(Expression text, Class<?> type, Type declared) {
        List<Expression> parts = text.parts();
        if (Values.hasFactory(type) && parts.size() == 1) {
            return parse(parts.get(0), type);
        } else if (type == Optional.class && parts.size() == 1) {
            return Optional.ofNullable(read(parts.get(0), Types.element(declared, 0)));
        } else if (addresses.typeFor(type) == type) {
            return client(type);
        } else if (!Values.isCollection(type)) {
            return object(text, type, parts);
        }
        boolean isMap = Map.class.isAssignableFrom(type) || Scala.isA(type, Values.MAP);
        List<Object> elements = new ArrayList<>();
        for (Expression part : parts) {
            elements.add(isMap ? entry(part, declared) : element(part, declared));
        }
        try {
            return Values.collect(type, elements);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw text.error("a " + type.getSimpleName() + " cannot be created from these elements");
        }
    }

    private Object entry(Expression part, Type map) {
        if (part.key() == null) {
            throw part.error("expected key=value");
        }
        return new SimpleEntry<>(read(part.key(), Types.element(map, 0)), read(part, Types.element(map, 1)));
    }

    private Object element(Expression part, Type collection) {
        if (part.key() != null) {
            throw part.error("expected a value without a key");
        }
        return read(part, Types.element(collection, 0));
    }

    private Object object(Expression text, Class<?> type, List<Expression> parts) {
        ObjectShape shape = text.locate(() -> ObjectShape.of(type));
        String name = ClassNames.simpleName(type);
        Object[] values = new Object[shape.names.size()];
        List<String> missing = new ArrayList<>(shape.names);
        for (int i = 0; i < parts.size(); i++) {
            Expression part = parts.get(i);
            boolean isPositional = part.key() == null;
            Expression start = isPositional ? part : part.key();
            int field = isPositional ? i : shape.names.indexOf(part.key().word());
            if (field < 0 || field >= values.length) {
                String label = isPositional ? String.valueOf(i + 1) : "'" + part.key().word() + "'";
                throw start.error(
                        name + " has no field " + label + " (known fields: " + String.join(", ", shape.names) + ")");
            }
            boolean wasMissing = missing.remove(shape.names.get(field));
            if (!wasMissing) {
                throw start.error("'" + shape.names.get(field) + "' of " + name + " is specified twice");
            }
            values[field] = read(part, shape.types.get(field));
        }
        if (!missing.isEmpty()) {
            throw text.error(name + " needs a value for " + String.join(", ", missing));
        }
        return text.locate(() -> shape.make(values));
    }
}
