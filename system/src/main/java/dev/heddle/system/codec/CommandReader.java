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
        boolean isNull = !text.quoted() && text.parts() == null && text.word().equals("null");
        Object value = isNull ? null
                : text.parts() != null ? compound(text, text.word().isEmpty() ? type : named(text, type), declared)
                        : Values.hasFactory(type) ? parse(text, type)
                                : text.quoted() ? text.word()
                                        : type == String.class ? null : word(text, type);
        boolean primitive = declared instanceof Class<?> plain && plain.isPrimitive();
        if (value == null ? !isNull || primitive : !type.isInstance(value)) {
            throw text.error("expected " + (type == String.class ? "a string in double quotes" : type.getSimpleName())
                    + ", but found " + text.word());
        }
        return value;
    }

    /** Returns null if the text is not a value of the class. */
    private static Object parse(Expression text, Class<?> type) {
        try {
            return Values.parse(type, text.word());
        } catch (RuntimeException e) {
            return null;
        }
    }

    private Object word(Expression text, Class<?> type) {
        String word = text.word();
        int dot = word.lastIndexOf('.');
        Class<?> owner = type.isEnum() ? type : dot < 0 ? null : names.find(word.substring(0, dot));
        Object literal = type.isEnum() ? null : Values.parseLiteral(word);
        if (literal != null) {
            return literal;
        } else if (owner == Optional.class) {
            return Optional.empty();
        } else if (owner != null) {
            return constant(text, checked(text, owner, type), word.substring(dot + 1));
        } else if (word.equals("client")) {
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
        Class<?> companion = constant == null ? ClassNames.load(type.getName() + "$", type.getClassLoader()) : null;
        constant = companion == null ? constant : ClassNames.constant(companion, name);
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
        if (names.isValue(type) || addresses.typeFor(type) == type || Types.names(declared, type)) {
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
        boolean map = Map.class.isAssignableFrom(type) || Scala.isA(type, Values.MAP);
        List<Object> elements = new ArrayList<>();
        for (Expression part : parts) {
            if (map == (part.key() == null)) {
                throw part.error("expected " + (map ? "key=value" : "a value without a key"));
            }
            Type first = Types.element(declared, 0);
            elements.add(part.key() == null ? read(part, first)
                    : new SimpleEntry<>(read(part.key(), first), read(part, Types.element(declared, 1))));
        }
        try {
            return Values.collect(type, elements);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw text.error("a " + type.getSimpleName() + " cannot be created from these elements");
        }
    }

    private Object object(Expression text, Class<?> type, List<Expression> parts) {
        ObjectShape shape = text.locate(() -> ObjectShape.of(type));
        String name = ClassNames.simpleName(type);
        Object[] values = new Object[shape.names.size()];
        List<String> missing = new ArrayList<>(shape.names);
        for (int i = 0; i < parts.size(); i++) {
            Expression part = parts.get(i);
            Expression key = part.key() == null ? part : part.key();
            int field = key == part ? i : shape.names.indexOf(key.word());
            if (field < 0 || field >= values.length) {
                throw key.error(name + " has no field " + (key == part ? i + 1 : "'" + key.word() + "'")
                        + " (known fields: " + String.join(", ", shape.names) + ")");
            } else if (!missing.remove(shape.names.get(field))) {
                throw key.error("'" + shape.names.get(field) + "' of " + name + " is specified twice");
            }
            values[field] = read(part, shape.types.get(field));
        }
        if (!missing.isEmpty()) {
            throw text.error(name + " needs a value for " + String.join(", ", missing));
        }
        return text.locate(() -> shape.make(values));
    }
}
