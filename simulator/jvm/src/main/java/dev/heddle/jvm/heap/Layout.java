package dev.heddle.jvm.heap;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.rewriting.Memory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fields of a class, and the way in which a {@link HeapWalk} treats its objects.
 *
 * @param name the name of the class in the source
 */
record Layout(String name, Role role, List<Slot> slots) {
    /** The fields that compilers and weavers add, and those that only cache or count. */
    private static final Pattern BOOKKEEPING =
            Pattern.compile("ajc\\$.*|.*bitmap\\$.*|_?hash(Code|IsZero)?|modCount|.*_logging|.*_log");
    /** The classes from which the JDK builds its collections. */
    private static final Pattern COLLECTION_PART = Pattern.compile("java\\.util\\..*(Node|Entry|TreeBin)");

    private static final ClassValue<Layout> OF_CLASS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            Optional<LambdaSource> lambda =
                    ApplicationCode.contains(type.getName()) ? LambdaSource.of(type) : Optional.empty();
            if (lambda.isPresent()) {
                return new Layout("the lambda at " + lambda.get().location(), Role.LAMBDA, slotsOf(type, lambda));
            }
            return new Layout(nameOf(type), roleOf(type), slotsOf(type, lambda));
        }
    };

    enum Role {
        /** Infrastructure from which everything else could be reached. */
        IGNORED,
        ACTOR_REFERENCE, COLLECTION, COLLECTION_PART,
        /** A class of the JDK or Scala. Its fields are named after the field that holds it. */
        GENERIC,
        /** A lambda or an actor library's behavior that only wraps other code. A path leaves its final fields out. */
        WRAPPER,
        /** A lambda whose source is known. */
        LAMBDA,
        NAMED
    }

    /**
     * A field.
     *
     * @param id the declaring class and the name, as in {@code com.example.Pool.idle}
     * @param label the name in the source
     */
    record Slot(String id, String label, Field field, long offset) {
        Object valueIn(Object owner) {
            Class<?> type = field.getType();
            if (!type.isPrimitive()) {
                return Memory.UNSAFE.getReference(owner, offset);
            }
            if (type == long.class) {
                return Memory.UNSAFE.getLong(owner, offset);
            }
            if (type == boolean.class) {
                return Memory.UNSAFE.getBoolean(owner, offset);
            }
            if (type == byte.class) {
                return Memory.UNSAFE.getByte(owner, offset);
            }
            return type == int.class ? Memory.UNSAFE.getInt(owner, offset) : Memory.UNSAFE.getShort(owner, offset);
        }

        boolean isFinal() {
            return Modifier.isFinal(field.getModifiers());
        }
    }

    static Layout of(Object object) {
        return OF_CLASS.get(object.getClass());
    }

    /** Returns the name of a class without its package, its outer classes and the suffixes of compilers. */
    static String nameOf(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1)
                .replaceAll("(\\$+(anon\\w*|\\d*))+$", "").replaceFirst("^.*\\$(?=[A-Z])", "");
    }

    private static Role roleOf(Class<?> type) {
        List<String> supertypes = withSupertypes(type).map(Class::getName).toList();
        if (supertypes.stream().anyMatch(SpecialCase.ACTOR_REFERENCE::appliesTo)) {
            return Role.ACTOR_REFERENCE;
        }
        boolean isOfHeddle = SpecialCase.SHARED_BY_HEDDLE.appliesTo(type.getName())
                || SpecialCase.LINKED_BY_HEDDLE.appliesTo(type.getName());
        if (isOfHeddle || supertypes.stream().anyMatch(SpecialCase.HOLDS_NO_STATE::appliesTo)) {
            return Role.IGNORED;
        }
        boolean isOfJdk = type.getModule().isNamed();
        boolean isCollectionOfJdk =
                isOfJdk && (supertypes.contains("java.util.Collection") || supertypes.contains("java.util.Map"));
        if (isCollectionOfJdk || type.isArray()
                || (type.getName().startsWith("scala.collection.") && !type.isHidden())) {
            return Role.COLLECTION;
        }
        if (COLLECTION_PART.matcher(type.getName()).matches()) {
            return Role.COLLECTION_PART;
        }
        boolean isBehavior = supertypes.stream().anyMatch(name -> name.endsWith(".actor.typed.Behavior"));
        if (type.isHidden() || (isBehavior && ApplicationCode.isLibrary(type.getName()))) {
            return Role.WRAPPER;
        }
        return isOfJdk || type.getName().startsWith("scala.") ? Role.GENERIC : Role.NAMED;
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(Layout::withSupertypes));
    }

    private static List<Slot> slotsOf(Class<?> type, Optional<LambdaSource> lambda) {
        List<Slot> slots = new ArrayList<>();
        for (Class<?> owner = type; owner != null && owner != Thread.class; owner = owner.getSuperclass()) {
            try {
                Stream.of(owner.getDeclaredFields()).filter(Layout::holdsState)
                        .forEach(field -> slots.add(slotOf(field, lambda)));
            } catch (LinkageError unreadable) {
                // The type of a field is not on the classpath, so reflection shows none of this class's fields.
            }
        }
        return slots;
    }

    private static boolean holdsState(Field field) {
        boolean isMeasurement = field.getType() == float.class || field.getType() == double.class;
        return !Modifier.isStatic(field.getModifiers()) && !isMeasurement
                && !BOOKKEEPING.matcher(field.getName()).matches();
    }

    private static Slot slotOf(Field field, Optional<LambdaSource> lambda) {
        Class<?> owner = field.getDeclaringClass();
        // The name of a lambda's class differs between runs, and its fields are only numbered.
        String id = owner.getName().split("\\$\\$Lambda", 2)[0] + "." + field.getName();
        String label = lambda.map(source -> source.captured(Integer.parseInt(field.getName().replace("arg$", "")) - 1)
                .orElse(nameOf(field.getType())))
                .orElse(field.getName().replaceFirst("^.+\\$\\$(?=.)|^val\\$", ""));
        return new Slot(id, label, field, Memory.UNSAFE.objectFieldOffset(owner, field.getName()));
    }
}
