package dev.heddle.harness.support.text;

import static dev.heddle.harness.support.text.ClassFields.mayBeCache;
import static dev.heddle.harness.support.text.ClassFields.name;
import static dev.heddle.harness.support.text.ClassFields.value;

import dev.heddle.harness.support.text.Parts.Form;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields that make up the value of an application class, superclass fields first. */
final class Fields {
    private static final ClassValue<Map<Field, String>> OF_APPLICATION = new ClassValue<>() {
        @Override
        protected Map<Field, String> computeValue(Class<?> type) {
            Map<Field, String> names = new LinkedHashMap<>();
            try {
                for (Field field : all(type)) {
                    if (!ObjectType.isInLibrary(field.getDeclaringClass()) && field.trySetAccessible()) {
                        names.put(field, name(field));
                    }
                }
            } catch (LinkageError unreadable) {
                // The type of a field is not on the classpath, so reflection shows none of the fields.
            }
            return names;
        }
    };

    private Fields() {}

    /** Returns a function that reads the fields of an object, or null if a module encapsulates them. */
    static @Nullable Function<Object, Parts> reader(Class<?> type) {
        Field[] fields = all(type).toArray(new Field[0]);
        try {
            Stream.of(fields).forEach(field -> field.setAccessible(true));
        } catch (InaccessibleObjectException encapsulated) {
            return null;
        }
        Form form = form(type, fields);
        return object -> new Parts(form, Stream.of(fields).map(field -> value(field, object)).toArray());
    }

    /** Returns the fields of a class and its superclasses, with their names. Omits fields declared by libraries. */
    static Map<Field, String> of(Class<?> type) {
        return OF_APPLICATION.get(type);
    }

    private static Form form(Class<?> type, Field[] fields) {
        List<String> labels = Stream.of(fields).map(field -> name(field) + "=").toList();
        BitSet caches = new BitSet();
        for (int i = 0; i < fields.length; i++) {
            caches.set(i, mayBeCache(fields[i]));
        }
        String name = type.getName().substring(type.getName().lastIndexOf('.') + 1);
        String simple = type.getSimpleName().isEmpty() ? name : type.getSimpleName().replaceFirst("(?<=.)\\$$", "");
        if (type.isRecord()) {
            return new Form(simple + "[", ", ", "]", labels, List.of(), false, caches);
        }
        return fields.length == 0
                ? new Form(simple, "", "")
                : new Form(simple + "{", ", ", "}", labels, List.of(), false, caches);
    }

    /** Returns the fields that are part of an object's value. Volatile fields are not. */
    private static List<Field> all(Class<?> type) {
        return ClassFields.of(type).stream().filter(field -> !Modifier.isVolatile(field.getModifiers())).toList();
    }

    static boolean areFinal(Class<?> type) {
        return all(type).stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
    }

    /** Returns true if the fields are final, and hold only values that cannot change. */
    static boolean areConstant(Class<?> type) {
        return areConstant(type, new HashSet<>());
    }

    private static boolean areConstant(Class<?> type, Set<Class<?>> known) {
        boolean isFirstVisit = known.add(type);
        if (!isFirstVisit) {
            // The first visit decides, so a recursive type does not count against itself.
            return true;
        }
        return areFinal(type)
                && all(type).stream().allMatch(field -> isConstant(field.getType(), known) || isEncapsulated(field));
    }

    private static boolean isConstant(Class<?> declared, Set<Class<?>> known) {
        if (ObjectType.isConstantValue(declared)) {
            return true;
        }
        boolean isFinalClass = Modifier.isFinal(declared.getModifiers()) && !declared.isArray();
        return isFinalClass && !ObjectType.isLibrary(declared) && areConstant(declared, known);
    }

    /** Returns true for the backing array of a class with {@code equals}. Instances may share its spare capacity. */
    private static boolean isEncapsulated(Field field) {
        Class<?> type = field.getDeclaringClass();
        return field.getType().isArray() && !type.isRecord()
                && Stream.of(type.getDeclaredMethods()).anyMatch(method -> method.getName().equals("equals"));
    }
}
