package dev.heddle.harness.support.text;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.Parts.Form;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts that {@link ObjectText} needs about a class: how to read its contents, and whether it is mutable. */
final class ObjectType {
    private static final Form LIST = new Form("[", ", ", "]");
    private static final Form MAP = new Form("{", ", ", "}");
    private static final Form UNORDERED_LIST = LIST.asSorted();
    private static final Form UNORDERED_MAP = MAP.asSorted();
    private static final Form ENTRY = new Form("", "=", "");
    private static final Form EMPTY_OPTIONAL = new Form("Optional.empty", "", "");
    private static final Form OPTIONAL = new Form("Optional[", "", "]");

    private static final ClassValue<ObjectType> TYPES = new ClassValue<>() {
        @Override
        protected ObjectType computeValue(Class<?> type) {
            try {
                return new ObjectType(type);
            } catch (LinkageError unreadable) {
                // The type of a field or parameter is not on the classpath, so treat the class as opaque text.
                return get(String.class);
            }
        }
    };

    /** Returns the parts of an object; null for classes whose instances are treated as opaque text. */
    private final @Nullable Function<Object, Parts> contents;
    private final boolean constant;
    private final boolean fixed;
    private final boolean data;
    private final boolean threadSafe;
    /** True if {@code toString} is handwritten. For records and case classes, null until first use. */
    private @Nullable Boolean ownText;

    private ObjectType(Class<?> type) {
        Function<Object, Parts> elements = elements(type);
        boolean application = !isLibrary(type);
        boolean value = application && (elements == null || ScalaParts.isProduct(type));
        contents = elements == null && application ? Fields.reader(type) : elements;
        constant = contents == null ? !isMutableValue(type) : value && Fields.areConstant(type);
        fixed = constant || (value ? Fields.areFinal(type) : isImmutableCollection(type));
        data = contents != null || type == Void.class || Comparable.class.isAssignableFrom(type);
        threadSafe = !type.isEnum() && Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .anyMatch(c -> SpecialCase.THREAD_SAFE.appliesTo(c.getName()));
        if (!type.isRecord() && !ScalaParts.isProduct(type)) {
            ownText = declaresText(type);
        }
    }

    static ObjectType of(Object object) {
        return TYPES.get(object == null ? Void.class : object.getClass());
    }

    /** Returns true for values and application objects, false for library objects such as loggers. */
    boolean isData() {
        return data;
    }

    /** Returns true if the class is designed for concurrent modification. */
    boolean isThreadSafe() {
        return threadSafe;
    }

    /** Returns true if the class is deeply immutable. */
    boolean isConstant() {
        return constant;
    }

    /** Returns true if the class is at least shallowly immutable. */
    boolean isFixed() {
        return fixed;
    }

    /** Returns the parts of an object, or null if the class has none or reading them fails. */
    @Nullable
    Parts parts(Object object) {
        try {
            return contents == null ? null : contents.apply(object);
        } catch (Throwable unreadable) {
            StableText.passOn(unreadable);
            return null;
        }
    }

    /** Returns the result of {@code toString}, or null if the text should be built from the object's parts. */
    @Nullable
    String ownText(Object object) {
        if (contents == null) {
            return object instanceof Future<?> || object instanceof CompletionStage<?> ? "Future" : text(object);
        }
        String text = hasOwnText(object, contents) ? text(object) : null;
        boolean isUnstable = text != null && text.indexOf('@') >= 0 && !StableText.of(text).equals(text);
        return isUnstable ? null : text;
    }

    private boolean hasOwnText(Object object, Function<Object, Parts> parts) {
        if (ownText == null) {
            try {
                ownText = !parts.apply(object).generatedText().equals(object.toString());
            } catch (Throwable unreadable) {
                // Defer the decision to a later instance of this class. Show this object's parts as far as they can be
                // read.
                StableText.passOn(unreadable);
                return false;
            }
        }
        return ownText;
    }

    /** Calls the object's {@code toString}. */
    static String text(Object object) {
        try {
            String text = String.valueOf(object);
            return text == null ? "null" : BareHashes.replaced(text, object);
        } catch (Throwable e) {
            StableText.passOn(e);
            return object.getClass().getName() + "{toString threw " + e.getClass().getName() + "}";
        }
    }

    private static boolean declaresText(Class<?> type) {
        try {
            return !isInLibrary(type.getMethod("toString").getDeclaringClass());
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns true for library classes and their subclasses, such as enums and actors, and for lambdas. */
    static boolean isLibrary(Class<?> type) {
        boolean library = type.isHidden() || type.isSynthetic();
        for (Class<?> c = type; c != null && c != Object.class && c != Record.class; c = c.getSuperclass()) {
            library |= isInLibrary(c);
        }
        return library;
    }

    static boolean isInLibrary(Class<?> type) {
        return ApplicationCode.isLibrary(type.getName()) || SpecialCase.HANDLE.appliesTo(type.getName());
    }

    /** Returns true for the JDK's mutable value classes, such as {@code Date} and {@code AtomicLong}. */
    private static boolean isMutableValue(Class<?> type) {
        return type.getName().startsWith("java.") && (Cloneable.class.isAssignableFrom(type)
                || Appendable.class.isAssignableFrom(type)
                || type.getName().startsWith("java.util.concurrent.atomic."));
    }

    /** Returns true if every value of this declared type is treated as immutable. */
    static boolean isConstantValue(Class<?> declared) {
        return declared.isPrimitive() || (declared != Object.class && !declared.isInterface() && !declared.isArray()
                && isLibrary(declared) && elements(declared) == null && !isMutableValue(declared));
    }

    private static boolean isImmutableCollection(Class<?> type) {
        return type.getName().startsWith("java.util.ImmutableCollections") || type == Optional.class
                || type.getName().startsWith("scala.collection.immutable.") || ScalaParts.isProduct(type);
    }

    /** Returns a function that reads the elements of a collection, or null for other classes. */
    private static @Nullable Function<Object, Parts> elements(Class<?> type) {
        if (type.isArray()) {
            return array -> Parts.of(LIST, Array.getLength(array), i -> Array.get(array, i));
        } else if (Collection.class.isAssignableFrom(type)) {
            boolean ordered = !Set.class.isAssignableFrom(type) || isOneOf(
                    type, SortedSet.class, LinkedHashSet.class, EnumSet.class);
            Form form = ordered ? LIST : UNORDERED_LIST;
            return object -> elements(form, (Collection<?>) object, element -> element);
        } else if (Map.class.isAssignableFrom(type)) {
            Form form = isOneOf(type, SortedMap.class, LinkedHashMap.class, EnumMap.class) ? MAP : UNORDERED_MAP;
            return object -> elements(form, ((Map<?, ?>) object).entrySet(), ObjectType::entry);
        } else if (Map.Entry.class.isAssignableFrom(type)) {
            return ObjectType::entry;
        } else if (type == Optional.class) {
            return object -> ((Optional<?>) object).map(value -> new Parts(OPTIONAL, new Object[] {value}))
                    .orElse(new Parts(EMPTY_OPTIONAL, new Object[0]));
        }
        return ScalaParts.of(type);
    }

    private static boolean isOneOf(Class<?> type, Class<?>... ordered) {
        return List.of(ordered).stream().anyMatch(known -> known.isAssignableFrom(type));
    }

    private static Parts elements(Form form, Collection<?> collection, Function<Object, Object> shown) {
        Iterator<?> elements = collection.iterator();
        return Parts.of(form, collection.size(), i -> shown.apply(elements.next()));
    }

    private static Parts entry(Object entry) {
        Map.Entry<?, ?> pair = (Map.Entry<?, ?>) entry;
        return new Parts(ENTRY, new Object[] {pair.getKey(), pair.getValue()});
    }
}
