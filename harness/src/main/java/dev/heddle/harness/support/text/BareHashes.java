package dev.heddle.harness.support.text;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A filter that replaces identity hashes that an object's {@code toString} shows as bare numbers, as in
 * {@code SingleKillSwitch(1826771953)}. The text alone does not show whether such a number is a hash or data, so each
 * number is compared with the hashes of the object and of the objects that it refers to.
 */
public final class BareHashes {
    private static final int MIN_DIGITS = 4;

    /** Matches a decimal or hexadecimal hash. {@link StableText} removes those that follow an at sign. */
    private static final Pattern CANDIDATE =
            Pattern.compile("(?<![0-9A-Za-z@])[0-9a-f]{" + MIN_DIGITS + ",10}(?![0-9A-Za-z])");

    /**
     * The text that replaces a hash. With {@code -XX:hashCode=2}, every object has this hash, so the determinism check
     * sees the same text in such a JVM.
     */
    private static final String REPLACEMENT = "1";

    private static final int MAX_OBJECTS = 200;

    private static final ClassValue<List<Field>> REFERENCES = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    // Skip the JDK's classes. The agent opens java.lang, but its fields differ between versions.
                    .filter(declaring -> !declaring.getModule().isNamed())
                    .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive())
                    .filter(Field::trySetAccessible)
                    .toList();
        }
    };

    private static volatile ToIntFunction<Object> existingHash = System::identityHashCode;

    private BareHashes() {}

    /**
     * Sets the function that reads an object's identity hash. The function must not give the object a hash, and returns
     * 0 if the object has none.
     */
    public static void readBy(ToIntFunction<Object> function) {
        existingHash = function;
    }

    /** Returns the text of an object without the identity hashes in it. */
    static String replaced(String text, Object object) {
        if (!hasHexWord(text) || isValue(object) || !CANDIDATE.matcher(text).find()) {
            return text;
        }
        Set<String> hashes = new HashSet<>();
        for (Object reached : reachable(object)) {
            int hash = existingHash.applyAsInt(reached);
            hashes.addAll(List.of(Integer.toString(hash), Integer.toHexString(hash)));
        }
        return CANDIDATE.matcher(text).replaceAll(found -> hashes.contains(found.group()) ? REPLACEMENT : "$0");
    }

    /**
     * Returns true if a string contains a word with enough hexadecimal digits. This is much faster than the pattern.
     */
    private static boolean hasHexWord(String text) {
        int run = 0;
        for (int i = 0; i <= text.length(); i++) {
            char next = i < text.length() ? text.charAt(i) : ' ';
            if (HexFormat.isHexDigit(next)) {
                run++;
            } else if (run >= MIN_DIGITS && !isLetter(next) && (run == i || !isLetter(text.charAt(i - run - 1)))) {
                return true;
            } else {
                run = 0;
            }
        }
        return false;
    }

    private static boolean isLetter(char character) {
        return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z');
    }

    /** Returns true for strings, numbers, actor references and other library values, which show no hash. */
    private static boolean isValue(Object object) {
        return object == null || (object instanceof Comparable && ObjectType.isInLibrary(object.getClass()));
    }

    /** Returns the object and the objects that it refers to, nearest first. */
    private static List<Object> reachable(Object root) {
        List<Object> objects = new ArrayList<>(List.of(root));
        for (int i = 0; i < objects.size() && objects.size() < MAX_OBJECTS; i++) {
            for (Object next : references(objects.get(i))) {
                // Search the list, because adding the objects to a set would give them identity hashes.
                if (!isValue(next) && objects.stream().noneMatch(known -> known == next)) {
                    objects.add(next);
                }
            }
        }
        return objects;
    }

    private static List<?> references(Object object) {
        try {
            Stream<?> references;
            if (object instanceof Object[] array) {
                references = Stream.of(array);
            } else if (object instanceof Collection<?> collection) {
                references = collection.stream();
            } else if (object instanceof Map<?, ?> map) {
                references = Stream.concat(map.keySet().stream(), map.values().stream());
            } else if (object instanceof Optional<?> optional) {
                references = optional.stream();
            } else if (object instanceof AtomicReference<?> reference) {
                references = Stream.of(reference.get());
            } else {
                references = REFERENCES.get(object.getClass()).stream().map(field -> ClassFields.value(field, object));
            }
            return references.limit(MAX_OBJECTS).toList();
        } catch (Throwable unreadable) {
            StableText.passOn(unreadable);
            return List.of();
        }
    }
}
