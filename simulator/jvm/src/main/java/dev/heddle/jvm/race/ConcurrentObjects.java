package dev.heddle.jvm.race;

import dev.heddle.jvm.rewriting.Memory;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import java.util.Vector;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The JDK's thread-safe objects. A lock shares its state with its conditions, and a collection with its views. */
public final class ConcurrentObjects {
    private static final long NO_VIEW = -1;

    /** The offset of each view's backing field, by class name. */
    private final Map<String, Long> offsets = new HashMap<>();
    private final Function<Supplier<Long>, Long> outside;

    /** @param outside runs code outside of the simulation */
    public ConcurrentObjects(Function<Supplier<Long>, Long> outside) {
        this.outside = outside;
    }

    /** Returns true for a thread-safe JDK object. Lambdas are excluded, because their class names vary. */
    public static boolean contains(Object object) {
        String name = object == null ? "" : object.getClass().getName();
        return (name.startsWith("java.util.concurrent.") && !object.getClass().isHidden())
                || ((object instanceof Vector || object instanceof Hashtable || object instanceof StringBuffer)
                        && name.startsWith("java."));
    }

    /** Returns the object that holds the state of a thread-safe JDK object. */
    public Object behind(Object object) {
        Long offset = offsets.get(object.getClass().getName());
        if (offset == null) {
            offset = outside.apply(() -> offsetOfBacking(object.getClass()));
            offsets.put(object.getClass().getName(), offset);
        }
        Object backing = offset == NO_VIEW ? null : Memory.UNSAFE.getReference(object, offset);
        return contains(backing) ? backing : object;
    }

    private static long offsetOfBacking(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> field.getName().matches("this\\$0|sync|map|m"))
                .map(field -> Memory.offset(field.getDeclaringClass(), field.getName())).findFirst().orElse(NO_VIEW);
    }
}
